// Authenticates and authorizes a request to the kubelet by asking the API server. Like pkg/kubelet/server/auth.go.
import { readCertificate } from '../../lib/x509/certificate.ts'
import type { HttpRequest } from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'
import type { ServerSources } from './server-sources.ts'
import { isAuthenticated, type ServerTls } from './tls/server-tls.ts'

type User = { readonly username: string; readonly groups: readonly string[] }
type Status = { readonly authenticated?: boolean; readonly user?: User; readonly allowed?: boolean }
type Settings = { readonly mode?: string; readonly webhook?: { readonly enabled?: boolean } } | undefined

const anonymous: User = { username: 'system:anonymous', groups: ['system:unauthenticated'] }
const verbs: Readonly<Record<string, string>> = { POST: 'create', PUT: 'update', PATCH: 'patch', DELETE: 'delete' }
/** By the path's first segment. Access to any one of them is enough. */
const subresources: Readonly<Record<string, readonly string[]>> = {
  checkpoint: ['checkpoint'],
  configz: ['configz', 'proxy'],
  healthz: ['healthz', 'proxy'],
  logs: ['log'],
  metrics: ['metrics'],
  pods: ['pods', 'proxy'],
  runningpods: ['pods', 'proxy'],
  stats: ['stats'],
}

/** The status and body of the response, unless the request may go on. */
export async function rejectionOf(
  host: Host,
  sources: ServerSources,
  tls: ServerTls,
  request: HttpRequest,
): Promise<readonly [number, string] | undefined> {
  const user = await userOf(host, sources, tls, request)
  if (!user) return [401, 'Unauthorized']
  if ((sources.config.fields['authorization'] as Settings)?.mode === 'AlwaysAllow') return undefined
  const verb = verbs[request.method] ?? 'get'
  const segment = /^\/(\w*)/.exec(request.path)?.[1] ?? ''
  const wanted = (Object.hasOwn(subresources, segment) && subresources[segment]) || ['proxy']
  const subject = `(user=${user.username}, verb=${verb}, resource=nodes, subresource(s)=[${wanted.join(' ')}])`
  for (const subresource of wanted) {
    const resourceAttributes = { verb, version: 'v1', resource: 'nodes', subresource, name: sources.nodeName }
    const spec = { user: user.username, groups: user.groups, resourceAttributes }
    const status = await review(sources, 'authorization', 'SubjectAccessReview', spec)
    if (!status) return [500, `Authorization error ${subject}\n`]
    if (status.allowed) return undefined
  }
  return [403, `Forbidden ${subject}\n`]
}

async function userOf(
  host: Host,
  sources: ServerSources,
  tls: ServerTls,
  { headers }: HttpRequest,
): Promise<User | undefined> {
  const subject = tls.clientCa === undefined ? undefined : readCertificate(headers['x-client-cert'] ?? '')?.subject
  if (subject)
    return isAuthenticated(host, tls, { headers })
      ? { username: subject.commonName, groups: [...subject.organizations, 'system:authenticated'] }
      : undefined
  const token = /^Bearer (.+)/i.exec(headers['authorization'] ?? '')?.[1]
  if (token === undefined || (sources.config.fields['authentication'] as Settings)?.webhook?.enabled === false)
    return tls.allowsAnonymous ? anonymous : undefined
  const status = await review(sources, 'authentication', 'TokenReview', { token })
  return status?.authenticated ? status.user : undefined
}

/** Undefined if the API server does not answer. */
function review({ client }: ServerSources, api: string, kind: string, spec: object): Promise<Status | undefined> {
  const group = `${api}.k8s.io`
  const resource = { group, version: 'v1', kind, plural: `${kind.toLowerCase()}s`, namespaced: false }
  return client
    .create<{ readonly status?: Status }>(resource, '', { apiVersion: `${group}/v1`, kind, spec } as object)
    .then(
      ({ status }) => status,
      () => undefined,
    )
}
