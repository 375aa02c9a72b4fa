// Resolves the server, credentials and namespace from the kubeconfig and the global flags. Like
// clientcmd.DeferredLoadingClientConfig.

import { type JsonObject, stringAt } from '#workers/apimachinery/json-value.ts'
import { type KubeconfigEntry, transportOf } from '#workers/client-go/transport.ts'
import { readFile } from '#workers/component-base/files.ts'
import { ConfigError } from '#workers/component-base/run.ts'
import { type Flags, parseDuration } from '#workers/lib/flags/pflag.ts'
import { proxyError } from '#workers/os/net/proxy-variable.ts'
import type { Handshake } from '#workers/protocols/http.ts'
import type { Host } from '#workers/simulation/host.ts'
import { CommandError, fail } from '../errors.ts'
import { absolutePath, type Kubeconfig, usableKubeconfig } from './kubeconfig.ts'

export type ClientConfig = {
  /** `https://192.168.1.10:6443`. */
  readonly serverUrl: string
  /** `192.168.1.10:6443`. */
  readonly server: string
  readonly identity: Readonly<Record<string, string>>
  readonly handshake?: Handshake | undefined
  readonly namespace: string
  /** Whether a flag set the namespace. If so, a manifest's namespace must match. */
  readonly namespaceGiven: boolean
  readonly timeoutMs: number
  /** The server has TLS, and neither the kubeconfig nor a flag identifies the user. Like canIdentifyUser. */
  readonly lacksCredentials?: boolean
}

/** These build a client before they resolve the namespace, so clientcmd reports an unknown `--context` differently. */
const clientFirstCommands =
  /^kubectl (api-\w+|apply$|auth|certificate|cluster-info|(un)?cordon|create|drain|explain|expose|run|top node|version)/

export function clientConfig(host: Host, flags: Flags, commandPath = ''): ClientConfig {
  const config = withInClusterFallback(host, flags, usableKubeconfig(host, flags.string('kubeconfig')))
  const context = chosenContext(config, flags, commandPath)
  const [askedUser, askedCluster] = [flags.string('user'), flags.string('cluster')]
  const user = entry(config.users, askedUser, stringAt(context, 'user'), `auth info "${askedUser}" does not exist`)
  const cluster = entry(
    config.clusters,
    askedCluster,
    stringAt(context, 'cluster'),
    `no server found for cluster "${askedCluster}"`,
  )
  const serverUrl = (flags.string('server') || stringAt(cluster, 'server') || 'http://localhost:8080').replace(
    /\/+$/,
    '',
  )
  const withScheme = /^https?:\/\//.test(serverUrl) ? serverUrl : `http://${serverUrl}`
  const proxy = proxyError(host, withScheme, { isGo: true })
  if (proxy) fail(proxy)
  const { identity, handshake } = transport(
    host,
    withScheme,
    { name: askedCluster || stringAt(context, 'cluster'), fields: withOverrides(cluster, flags) },
    { name: askedUser || stringAt(context, 'user'), fields: withOverrides(user, flags) },
  )
  return {
    serverUrl: withScheme,
    server: addressOf(withScheme),
    identity: { ...identity, ...impersonation(flags, user) },
    handshake,
    namespace: flags.string('namespace') || stringAt(context, 'namespace') || 'default',
    namespaceGiven: flags.string('namespace') !== '',
    timeoutMs: timeoutOf(flags.string('request-timeout')),
    lacksCredentials:
      withScheme.startsWith('https:') && Object.keys(identity).length === 0 && stringAt(user, 'username') === '',
  }
}

const serviceAccountDirectory = '/var/run/secrets/kubernetes.io/serviceaccount'

/** In a pod without a kubeconfig, kubectl is the pod's service account. Like clientcmd's inClusterClientConfig. */
function withInClusterFallback({ env, fs }: Host, flags: Flags, config: Kubeconfig): Kubeconfig {
  const { KUBERNETES_SERVICE_HOST: address, KUBERNETES_SERVICE_PORT: port } = env
  const tokenFile = `${serviceAccountDirectory}/token`
  if (
    !address ||
    !port ||
    config.currentContext !== '' ||
    flags.has('context') ||
    flags.has('server') ||
    !fs.access(tokenFile)
  )
    return config
  const name = 'in-cluster'
  const namespace = env['POD_NAMESPACE'] ?? fs.tryRead(`${serviceAccountDirectory}/namespace`)?.trim() ?? ''
  return {
    ...config,
    currentContext: name,
    contexts: new Map([[name, { cluster: name, user: name, namespace }]]),
    clusters: new Map([
      [name, { server: `https://${address}:${port}`, 'certificate-authority': `${serviceAccountDirectory}/ca.crt` }],
    ]),
    users: new Map([[name, { tokenFile }]]),
  }
}

function chosenContext(config: Kubeconfig, flags: Flags, commandPath: string): JsonObject {
  const name = flags.string('context') || config.currentContext
  const found = config.contexts.get(name)
  if (!found && flags.string('context') && clientFirstCommands.test(commandPath))
    fail(`context "${name}" does not exist`)
  if (name !== '' && !found)
    throw new CommandError(`Error in configuration: context was not found for specified context: ${name}`)
  return found ?? {}
}

/** Only entries named by a flag must exist; a context may refer to missing ones. */
function entry(
  entries: ReadonlyMap<string, JsonObject>,
  asked: string,
  ofContext: string,
  missing: string,
): JsonObject {
  return entries.get(asked || ofContext) ?? (asked === '' ? {} : fail(missing))
}

function addressOf(url: string): string {
  const [, scheme = 'http', rest = ''] = /^(https?):\/\/([^/]*)/.exec(url) ?? []
  return rest.includes(':') ? rest : `${rest}:${scheme === 'https' ? 443 : 80}`
}

/** A flag replaces both the file and the embedded form of its field. */
function withOverrides(entry: JsonObject, flags: Flags): JsonObject {
  const fields: Record<string, unknown> = { ...entry }
  if (flags.bool('insecure-skip-tls-verify') || flags.has('certificate-authority')) {
    fields['insecure-skip-tls-verify'] = flags.bool('insecure-skip-tls-verify')
    fields['certificate-authority'] = fields['certificate-authority-data'] = ''
  }
  for (const name of ['certificate-authority', 'client-certificate', 'client-key', 'tls-server-name', 'token']) {
    if (flags.string(name) === '') continue
    fields[name] = flags.string(name)
    fields[name === 'token' ? 'tokenFile' : `${name}-data`] = ''
  }
  return fields
}

function transport(
  host: Host,
  url: string,
  cluster: KubeconfigEntry,
  user: KubeconfigEntry,
): ReturnType<typeof transportOf> {
  try {
    return transportOf(url, cluster, user, (path) => readFile(host, absolutePath(host, path)))
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    return fail(error.message.replace('invalid configuration: ', ''))
  }
}

function impersonation(flags: Flags, user: JsonObject): Readonly<Record<string, string>> {
  const name = flags.string('as') || stringAt(user, 'as')
  const groups = flags.has('as-group') ? flags.all('as-group') : ([user['as-groups'] ?? []].flat() as string[])
  return {
    ...(name ? { 'impersonate-user': name } : {}),
    ...(groups.length > 0 ? { 'impersonate-group': groups.join(',') } : {}),
    ...Object.fromEntries(flags.all('as-user-extra').map(extraHeader)),
    ...(flags.string('as-uid') ? { 'impersonate-uid': flags.string('as-uid') } : {}),
  }
}

function extraHeader(text: string): readonly [string, string] {
  const [, key = '', value = ''] =
    /^([^=]+)=(.*)$/s.exec(text) ?? fail(`invalid --as-user-extra ${text}: want key=value`)
  return [`impersonate-extra-${key.toLowerCase()}`, value]
}

function timeoutOf(text: string): number {
  const ms = /^\d+$/.test(text) ? Number(text) * 1000 : parseDuration(text)
  if (ms === undefined)
    fail(
      `Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)`,
    )
  return ms ?? 0
}
