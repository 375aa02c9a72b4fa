// agnhost webhook and crd-conversion-webhook: each path admits, rejects, patches or converts as one group of tests expects.
import { encodeBase64 } from '../../apimachinery/base64.ts'
import { textResponse } from '../serve.ts'
import { type Call, listenAndServe, notFound, readKeyPair } from './go-http.ts'
import type { Invocation, Subcommand } from './subcommand.ts'

type Texts = Readonly<Record<string, string | undefined>>
type Subject = {
  readonly apiVersion?: string
  readonly metadata?: { readonly name?: string; readonly labels?: Texts }
  readonly data?: Texts
  readonly spec?: Readonly<Record<'containers' | 'initContainers', readonly { readonly name: string }[] | undefined>>
  readonly stdin?: boolean
  readonly container?: string
  readonly hostPort?: string
  readonly host?: string
  readonly port?: string
}
type Request = {
  readonly uid?: string
  readonly name?: string
  readonly operation?: string
  readonly object?: Subject | null
  readonly oldObject?: Subject | null
  readonly desiredAPIVersion?: string
  readonly objects?: readonly Subject[]
}
/** Undefined: it never responds. */
type Handler = (request: Request, invocation: Invocation) => object | undefined | Promise<object>

const marker = 'webhook-e2e-test'
const allow = { allowed: true }

const deny = (message: string, field = 'message'): object => ({ allowed: false, status: { [field]: message } })
const add = (path: string, value: unknown): object => ({
  ...allow,
  patchType: 'JSONPatch',
  patch: encodeBase64(JSON.stringify([{ op: 'add', path, value }])),
})

function checkData(kind: string, unwanted: string): Handler {
  return ({ operation, object, oldObject }) => {
    if (operation !== 'DELETE')
      return object?.data?.[marker] === 'webhook-disallow'
        ? deny(`the ${kind} contains unwanted ${unwanted}`, 'reason')
        : allow
    const isKept = oldObject?.data?.[marker] === 'webhook-nondeletable'
    return isKept ? deny(`the ${kind} cannot be deleted because it contains unwanted key and value`, 'reason') : allow
  }
}

const addNextStage: Handler = ({ object }) => {
  const stage = object?.data?.['mutation-stage-1'] === 'yes' ? 2 : object?.data?.['mutation-start'] === 'yes' ? 1 : 0
  return stage === 0 ? allow : add(`/data/mutation-stage-${stage}`, 'yes')
}

const admission: Readonly<Record<string, Handler>> = {
  '/always-allow-delay-5s': (_, { host }) => host.clock.sleep(5000).then(() => allow),
  '/always-deny': () => deny('this webhook denies all requests'),
  '/add-label': ({ object }) => {
    const labels = object?.metadata?.labels
    if (labels?.['added-label'] === 'yes') return allow
    return labels ? add('/metadata/labels/added-label', 'yes') : add('/metadata/labels', { 'added-label': 'yes' })
  },
  '/configmaps': checkData('configmap', 'key and value'),
  '/custom-resource': checkData('custom resource', 'data'),
  '/mutating-configmaps': addNextStage,
  '/mutating-custom-resource': addNextStage,
  '/crd': ({ object }) =>
    object?.metadata?.labels?.[marker] === 'webhook-disallow' ? deny('the crd contains unwanted label') : allow,
  '/pods': ({ object }) => {
    const label = object?.metadata?.labels?.[marker]
    const names = object?.spec?.containers?.filter(({ name }) => name.includes('webhook-disallow')) ?? []
    const problems = [...(label === 'webhook-disallow' ? ['label'] : []), ...names.map(() => 'container name')]
    if (label === 'wait-forever') return undefined
    return problems.length === 0 ? allow : deny(problems.map((what) => `the pod contains unwanted ${what};`).join(' '))
  },
  '/pods/attach': ({ name, object }) =>
    name === 'to-be-attached-pod' && object?.stdin && object.container === 'container1'
      ? deny(`attaching to pod '${name}' is not allowed`)
      : allow,
  '/mutating-pods': ({ object }) => {
    const added = { image: 'webhook-added-image', name: 'webhook-added-init-container', resources: {} }
    const isDue =
      object?.metadata?.name === 'webhook-to-be-mutated' &&
      !object.spec?.initContainers?.some(({ name }) => name === added.name)
    return isDue ? add('/spec/initContainers', [added]) : allow
  },
  '/mutating-pods-sidecar': ({ object }, { flags }) => {
    const added = { image: flags.string('sidecar-image'), name: 'webhook-added-sidecar', resources: {} }
    if (added.image === '') return deny('No image specified by the sidecar-image parameter')
    return object?.spec?.containers?.some(({ name }) => name === added.name) ? allow : add('/spec/containers/-', added)
  },
}

/** Version 1 has `hostPort`, and version 2 has `host` and `port`. */
const convert: Handler = ({ objects = [], desiredAPIVersion: apiVersion }) => {
  const convertedObjects = objects.map(({ hostPort, host, port, ...others }) => {
    if (apiVersion?.endsWith('/v1'))
      return { ...others, apiVersion, ...((host ?? port) !== undefined && { hostPort: `${host ?? ''}:${port ?? ''}` }) }
    return {
      ...others,
      apiVersion,
      ...(hostPort !== undefined && { host: hostPort.split(':')[0], port: hostPort.split(':')[1] }),
    }
  })
  return { result: { status: 'Success' }, convertedObjects }
}

function parseReview(
  body: string,
): { readonly apiVersion?: string; readonly kind?: string; readonly request?: Request } | null {
  try {
    return JSON.parse(body)
  } catch {
    return null
  }
}

function server(handlers: Readonly<Record<string, Handler>>, flags: string): Subcommand {
  return {
    flags: `tls-cert-file tls-private-key-file port:int=443 ${flags}`,
    run(invocation) {
      const { host } = invocation
      const serve = async ({ path, request: { body } }: Call) => {
        const handler = Object.hasOwn(handlers, path) ? handlers[path] : undefined
        if (!handler) return path === '/readyz' ? textResponse('ok') : notFound
        const { apiVersion, kind, request } = parseReview(body) ?? {}
        if (!request) return textResponse('Request could not be decoded\n', 400)
        const response = await handler(request, invocation)
        return (
          response && textResponse(JSON.stringify({ apiVersion, kind, response: { uid: request.uid, ...response } }))
        )
      }
      listenAndServe(host, invocation.flags.int('port'), serve, readKeyPair(host, invocation.flags))
      return undefined
    },
  }
}

export const webhook: Subcommand = server(admission, 'sidecar-image')
export const conversionWebhook: Subcommand = server({ '/crdconvert': convert }, '')
