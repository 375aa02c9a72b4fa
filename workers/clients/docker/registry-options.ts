// A client's registry credentials, and Podman's registries.conf.
import { parse, TomlError } from 'smol-toml'
import { encodeBase64 } from '../../apimachinery/base64.ts'
import { at, isObject, type JsonObject, listAt, parseJson, stringAt } from '../../apimachinery/json-value.ts'
import type { Flags } from '../../lib/flags/pflag.ts'
import { credentialsFor } from '../../oci/docker-config.ts'
import type { RegistryOptions } from '../../protocols/containerd.ts'
import { ClientError } from '../../runtime-client/connection.ts'
import type { Client } from './client.ts'

export const registriesFile = '/etc/containers/registries.conf'

function dockerConfigPath({ host: { env } }: Client): string {
  return `${env['DOCKER_CONFIG'] || `${env['HOME'] ?? ''}/.docker`}/config.json`
}

/** The file that `login` writes. */
export function authFilePath(client: Client, flags: Flags): string {
  const { env, fs } = client.host
  if (client.name !== 'podman') return dockerConfigPath(client)
  const { uid } = fs.credentials
  const runtime = env['XDG_RUNTIME_DIR']
  const fallback = uid === 0 ? '/run/containers/0' : `/tmp/podman-run-${uid}/containers`
  return (
    flags.string('authfile') || env['REGISTRY_AUTH_FILE'] || `${runtime ? `${runtime}/containers` : fallback}/auth.json`
  )
}

export function readAuthFile({ host }: Client, path: string): JsonObject {
  const config = parseJson(host.fs.tryRead(path)?.trim() || '{}')
  if (!isObject(config)) throw new ClientError(`parsing config file (${path}): invalid JSON`)
  return config
}

/** The user's own file replaces the system's, and drop-ins add to it. */
function readRegistriesFiles({ host: { fs, env } }: Client): unknown[] {
  const own = `${env['HOME']}/.config/containers/registries.conf`
  const dropIns = fs
    .tryReaddir(`${registriesFile}.d`)
    .flatMap((name) => (name.endsWith('.conf') ? `${registriesFile}.d/${name}` : []))
  return (fs.access(own) ? [own] : [registriesFile, ...dropIns]).map((path) => {
    try {
      return parse(fs.tryRead(path) ?? '')
    } catch (error) {
      if (!(error instanceof TomlError)) throw error
      throw new ClientError(
        `loading registries configuration "${path}": toml: line ${error.line}: ${error.message.split('\n')[0]}`,
      )
    }
  })
}

/** Where Podman looks for a name without a registry. */
export function searchRegistries(client: Client): string[] {
  const lists = readRegistriesFiles(client).map(
    (file) => at(file, 'unqualified-search-registries') ?? at(file, 'registries', 'search', 'registries'),
  )
  return listAt(lists.findLast(Boolean)).map(String)
}

/** `repository` may be only a registry's name. dockerd has its own list of insecure registries. */
export function registryOptions(client: Client, flags: Flags, repository: string): RegistryOptions {
  const [domain = ''] = repository.split('/')
  const stored = [authFilePath(client, flags), dockerConfigPath(client)].flatMap((path) =>
    credentialsFor(readAuthFile(client, path)['auths'], repository),
  )
  const credentials = flags.has('creds') ? [encodeBase64(flags.string('creds'))] : stored.slice(0, 1)
  if (client.name === 'docker') return { credentials }
  if (client.name === 'nerdctl')
    return {
      credentials,
      directories: ['/etc/containerd/certs.d', '/etc/docker/certs.d'],
      readsHostsFile: true,
      ...(flags.bool('insecure-registry') && { insecure: [domain] }),
    }
  const listed = readRegistriesFiles(client).flatMap((file) => [
    ...listAt(file, 'registry').flatMap((entry) =>
      at(entry, 'insecure') === true ? (stringAt(entry, 'location').split('/')[0] ?? []) : [],
    ),
    ...listAt(file, 'registries', 'insecure', 'registries').map(String),
  ])
  const insecure = flags.has('tls-verify') ? (flags.bool('tls-verify') ? [] : [domain]) : listed
  return { credentials, insecure, directories: ['/etc/containers/certs.d', '/etc/docker/certs.d'] }
}
