// The keys under /registry, derived from the projection's objects, which do not include Leases.
import { kinds } from '#workers/apis/kinds.ts'
import type { Registry } from '#workers/contract/view-models/etcd.ts'
import type { KnownObject } from '../../known-object.ts'
import type { ViewContext } from '../view-context.ts'

/** Listed before the others, which follow by size. Nodes are stored as `minions`. */
const familiar = ['pods', 'deployments', 'services/specs', 'minions', 'secrets', 'configmaps', 'replicasets']

export function registryTree(context: ViewContext): Registry | undefined {
  const directoryOf = directoryNames(context)
  const counts = new Map<string, number>()
  let newest: KnownObject | undefined
  for (const known of context.viewState.objects.values()) {
    const { kind = '' } = known.object
    const directory = directoryOf.get(`${known.group}/${kind}`)
    if (directory === undefined) continue
    counts.set(directory, (counts.get(directory) ?? 0) + 1)
    if (kind !== 'Event' && known.record > (newest?.record ?? 0)) newest = known
  }
  if (!newest) return undefined
  const { group, kind, namespace, name, verb, revision } = latestWrite(context, newest)
  const first = directoryOf.get(`${group}/${kind}`) ?? kind.toLowerCase()
  const bySize = [...counts].sort(([, a], [, b]) => b - a).map(([directory]) => directory)
  const names = new Set([first, ...familiar.filter((directory) => counts.has(directory)), ...bySize])
  return {
    directories: [...names].map((directory) => ({ name: directory, count: counts.get(directory) ?? 0 })),
    latest: { key: namespace ? `${namespace}/${name}` : name, verb, revision },
  }
}

type Write = Omit<Registry['latest'], 'key'> & Readonly<Record<'group' | 'kind' | 'namespace' | 'name', string>>

/** A deletion may be newer than the newest object. */
function latestWrite(context: ViewContext, { object, group, atMs, resourceVersion }: KnownObject): Write {
  for (const record of context.recent(context.atMs - atMs + 1))
    if (record.type === 'write' && record.ref.kind !== 'Event')
      return { ...record.ref, verb: record.verb, revision: record.resourceVersion }
  const { namespace = '', name } = object.metadata
  return { group, kind: object.kind ?? '', namespace, name, verb: 'modified', revision: resourceVersion }
}

/** By `group/Kind`. */
function directoryNames(context: ViewContext): ReadonlyMap<string, string> {
  const names = new Map<string, string>()
  for (const { group, kind, storagePrefix } of kinds)
    names.set(`${group}/${kind}`, storagePrefix.replace('/registry/', ''))
  for (const definition of context.list('CustomResourceDefinition')) {
    const { spec } = definition as unknown as { spec: { group: string; names: { kind: string; plural: string } } }
    names.set(`${spec.group}/${spec.names.kind}`, `${spec.group}/${spec.names.plural}`)
  }
  return names
}
