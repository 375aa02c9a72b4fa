// Which pods belong together: those of a namespace, or of a topmost owner. Pure, and reckoned once for each list of places.
import type { ObjectView, ServiceView } from '../../../../workers/contract.ts'
import type { ReadonlyMirror } from '../../../state/cluster-store.ts'
import { isSystemNamespace } from '../../../state/namespaces.ts'
import type { Grouping } from '../../../state/workspace.ts'
import type { Rect } from './layout.ts'
import { type Bays, divide, undivided } from './pod-sections.ts'
import type { SceneSource } from './scene.ts'

/** `key` is the namespace, or the topmost owner's uid. */
export type Group = { readonly key: string; readonly name: string; readonly isSystem: boolean; readonly count: number }

/** What lies in a hold, in order: `uids` with `''` for places that are free. */
export type Cargo = {
  readonly uids: readonly string[]
  readonly groups: readonly Group[]
}

/** Whether pods lie by groups within their machine. */
export function isInBays(grouping: Grouping): grouping is 'namespace' | 'owner' {
  return grouping === 'namespace' || grouping === 'owner'
}

type GroupSource = Pick<SceneSource, 'objects'>

/** The group of a pod: '' for what the API does not know. */
export function groupOf({ objects }: GroupSource, grouping: Grouping, uid: string): string {
  const object = objects.get(uid)
  return (grouping === 'owner' ? object?.root : object?.namespace) ?? ''
}

const known = new WeakMap<readonly string[], { readonly grouping: Grouping; readonly cargo: Cargo }>()

/** The pods of a hold as they lie: by their places, or those of a group together, the system's first. */
export function cargoOf(source: GroupSource, grouping: Grouping, places: readonly string[]): Cargo {
  if (!isInBays(grouping)) return { uids: places, groups: [] }
  const kept = known.get(places)
  if (kept?.grouping === grouping) return kept.cargo
  const cargo = sorted(source, grouping, places)
  known.set(places, { grouping, cargo })
  return cargo
}

function sorted(source: GroupSource, grouping: Grouping, places: readonly string[]): Cargo {
  const byGroup = new Map<string, string[]>()
  for (const uid of places) {
    if (uid === '') continue
    const key = groupOf(source, grouping, uid)
    const uids = byGroup.get(key)
    if (uids) uids.push(uid)
    else byGroup.set(key, [uid])
  }
  const groups = [...byGroup]
    .map(([key, uids]) => ({ ...groupNamed(source, grouping, key, uids[0] ?? ''), count: uids.length }))
    .sort(inOrder)
  return { uids: groups.flatMap(({ key }) => byGroup.get(key) ?? []), groups }
}

function groupNamed({ objects }: GroupSource, grouping: Grouping, key: string, uid: string): Omit<Group, 'count'> {
  const [pod, owner] = [objects.get(uid), objects.get(key)]
  const isSystem = isSystemNamespace(pod?.namespace ?? '')
  if (grouping === 'namespace') return { key, name: key, isSystem }
  // Static pods are owned by their Node.
  return { key, name: owner?.node ? owner.name : (owner?.name ?? pod?.name ?? ''), isSystem }
}

/** The colour of a pod: its group's, or its topmost owner's. */
export function colourOf(
  { colours, namespaceColours }: Pick<ReadonlyMirror, 'colours' | 'namespaceColours'>,
  grouping: Grouping,
  pod: Pick<ObjectView, 'namespace' | 'root'> | undefined,
): number | undefined {
  if (!pod) return undefined
  return grouping === 'namespace' ? namespaceColours.get(pod.namespace) : colours.get(pod.root)
}

/** Whether a pod is of an older edition than its workload wants: it will make room for a new one. */
export function isOutdated({ objects }: Pick<ReadonlyMirror, 'objects'>, pod: ObjectView | undefined): boolean {
  const owner = objects.get(pod?.owner ?? '')
  // A Deployment's pods are as old as their ReplicaSet is.
  const [own, wanted] = pod?.revision
    ? [pod.revision, owner?.revision]
    : [owner?.revision, objects.get(owner?.owner ?? '')?.revision]
  return own !== undefined && wanted !== undefined && own !== wanted
}

/** The colour of a Service, as a token's name: that of the pods behind it, unless they are the system's. */
export function serviceColour(cluster: ReadonlyMirror, grouping: Grouping, service: ServiceView | undefined): string {
  const [uid = ''] = [...(service?.endpoints ?? []), ...(service?.unready ?? [])]
  const colour = colourOf(cluster, grouping, cluster.objects.get(uid))
  return colour === undefined ? 'message-packet' : `owner-${colour}`
}

const mostKept = 2000
const stowed = new Map<string, Bays>()

/**
 * Where the pods of a cargo lie, from the corner of the hold; room is kept for `least` at least. The same object for as many
 * pods in as many groups.
 */
export function stowCargo({ width, height }: Pick<Rect, 'width' | 'height'>, { uids, groups }: Cargo, least = 0): Bays {
  const counts = groups.map(({ count }) => count)
  const places = Math.max(uids.length, least)
  const key = `${width} ${height} ${counts.length === 0 ? places : counts.join('+')}`
  const kept = stowed.get(key)
  if (kept) return kept
  const bays = counts.length === 0 ? undivided({ width, height }, places) : divide({ width, height }, counts)
  if (stowed.size > mostKept) stowed.clear()
  stowed.set(key, bays)
  return bays
}

/** The system's first: it is there before anything else, and so nothing moves when the reader's own comes. */
export function inOrder(a: Group, b: Group): number {
  if (a.isSystem !== b.isSystem) return a.isSystem ? -1 : 1
  return a.name === b.name ? (a.key < b.key ? -1 : 1) : a.name < b.name ? -1 : 1
}
