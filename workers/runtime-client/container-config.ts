// The parts of a container's configuration that several clients take from their flags.
import { notSupported } from '../apimachinery/not-supported.ts'
import type { ContainerConfig } from '../protocols/cri.ts'
import type { Host } from '../simulation/host.ts'
import { ClientError } from './connection.ts'

export function emptyConfig(name: string, image: string): ContainerConfig {
  return {
    metadata: { name, attempt: 0 },
    image,
    command: [],
    args: [],
    workingDir: '',
    envs: [],
    mounts: [],
    labels: {},
    annotations: {},
    ports: [],
    memoryLimitBytes: 0,
    cpuLimitMillis: 0,
    stdin: false,
    tty: false,
  }
}

/** `KEY=value` entries. An entry without a value takes it from `fallback`, and is left out if that has none. */
export function parsePairs(entries: readonly string[], fallback: Host['env'] = {}): Record<string, string> {
  const pairs = entries.flatMap((entry) => {
    const [key = '', ...rest] = entry.split('=')
    if (key === '') throw new ClientError(`invalid KEY=value: ${entry}`)
    return rest.length > 0 ? [[key, rest.join('=')]] : Object.hasOwn(fallback, key) ? [[key, fallback[key]]] : []
  })
  return Object.fromEntries(pairs)
}

export function envList(pairs: Readonly<Record<string, string>>): ContainerConfig['envs'] {
  return Object.entries(pairs).map(([key, value]) => ({ key, value }))
}

/** `UID[:GID]`, or `root`. */
export function parseUser(text: string): Pick<ContainerConfig, 'user'> {
  if (text === '') return {}
  const [, uid, gid] = /^(\d+)(?::(\d+))?$/.exec(text.replaceAll('root', '0').replaceAll('nobody', '65534')) ?? []
  if (uid === undefined) throw new ClientError(notSupported(`user "${text}"`, 'Use UID or UID:GID.'))
  return { user: { uid: Number(uid), ...(gid !== undefined && { gid: Number(gid) }) } }
}

export const privilegedConfig: Partial<ContainerConfig> = { privileged: true, capabilities: { add: ['ALL'] } }
