// The API server's address and a client's credentials, from a kubeconfig or a pod's environment. Like tools/clientcmd.
import { readFile } from '../component-base/files.ts'
import { failConfig } from '../component-base/run.ts'
import type { Host } from '../simulation/host.ts'
import { readYaml } from './read-yaml.ts'
import type { RestConfig } from './rest-client.ts'
import { type KubeconfigEntry, textField, transportOf } from './transport.ts'

export type ClientConfig = Pick<RestConfig, 'server' | 'identity' | 'handshake'>

type Fields = KubeconfigEntry['fields']

/** Reads the current context. `master` overrides its server. Throws a ConfigError. */
export async function loadKubeconfig(host: Host, path: string, master = ''): Promise<ClientConfig> {
  if (!host.fs.tryStat(path)) failConfig(`stat ${path}: no such file or directory`)
  const invalid = (reason: string): never => failConfig(`error loading config file "${path}": ${reason}`)
  const parsed = await readYaml(host, readFile(host, path)).catch((error: Error) => invalid(`yaml: ${error.message}`))
  if (parsed && typeof parsed !== 'object') invalid("couldn't get version/kind; json parse error")
  const config = (parsed ?? {}) as Fields
  const context = entryOf(config, 'context', textField({ name: path, fields: config }, 'current-context'))
  const cluster = entryOf(config, 'cluster', textField(context, 'cluster'))
  const url = master || textField(cluster, 'server')
  if (url === '')
    failConfig(
      context.name !== '' && cluster.name === ''
        ? `invalid configuration: [context was not found for specified context: ${context.name}, cluster has no server defined]`
        : 'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable',
    )
  const read = (file: string) => readFile(host, file.startsWith('/') ? file : path.replace(/[^/]*$/, '') + file)
  const address = url.replace(/^https?:\/\/|\/+$/g, '').replace(/^localhost\b/, '127.0.0.1')
  const transport = transportOf(url, cluster, entryOf(config, 'user', textField(context, 'user')), read)
  return { server: address.includes(':') ? address : `${address}:443`, ...transport }
}

function entryOf(config: Fields, kind: string, name: string): KubeconfigEntry {
  const entries = [config[`${kind}s`]].flat() as readonly (Fields | undefined)[]
  return { name, fields: (entries.find((entry) => entry?.['name'] === name)?.[kind] ?? {}) as Fields }
}

const serviceAccountDirectory = '/var/run/secrets/kubernetes.io/serviceaccount'

/** The configuration of a program in a pod. Like rest.InClusterConfig. */
export function inClusterConfig(host: Host): ClientConfig {
  const { KUBERNETES_SERVICE_HOST: address, KUBERNETES_SERVICE_PORT: port } = host.env
  if (!address || !port)
    failConfig(
      'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined',
    )
  return {
    server: `${address}:${port}`,
    identity: { authorization: `Bearer ${readFile(host, `${serviceAccountDirectory}/token`)}` },
    handshake: { serverName: address, authorities: host.disk.readText(`${serviceAccountDirectory}/ca.crt`) },
  }
}
