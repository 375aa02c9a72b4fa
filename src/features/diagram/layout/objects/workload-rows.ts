// Places the ownership trees (Deployment → ReplicaSet → pods) on the objects card, in as much detail as fits.
import { isDrawn } from '#lesson/parts.ts'
import { bottom, rect } from '../geometry.ts'
import type { Layout, SceneSource } from '../model.ts'
import { isSystemObject } from '../pods/groups.ts'
import { type ObjectPanel, type ObjectRow, panelPadding, serviceRows, titleHeight } from './service-rows.ts'

/** A `pods` row shows the pods that `uid` owns. `parentY` is where the arrow from the row's owner starts. */
export type WorkloadRow = ObjectRow & { readonly type: 'owner' | 'pods'; readonly parentY?: number }

/** `owners` leaves out the pods, `two-owners` also a third ReplicaSet, and `collapsed` everything below the root. */
type Density = 'full' | 'compact' | 'owners' | 'two-owners' | 'collapsed'

const plurals = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'cronjobs',
  'replicasets',
  'replicationcontrollers',
  'jobs',
]
export const indent = 14
const gap = 3
const lineHeight = 19
const maxChildren = 3
const maxTrees = 40

/**
 * `focus` has the uids of objects that must have a row, or whose owners must. Their trees stay expanded when not all can;
 * the default is the newest tree.
 */
export function workloadRows(
  card: NonNullable<Layout['objects']>,
  source: SceneSource,
  showsSystem: boolean,
  focus: readonly string[],
): ObjectPanel<WorkloadRow> {
  const services = serviceRows(card, source, focus).box
  const box = card.isBelow ? rect(0, 0, services.x - 6, services.height) : rect(0, 0, services.width, services.y - 6)
  if (!hasWorkloads(card)) return { box, rows: [], hiddenCount: 0 }
  const wanted = new Set(
    focus.flatMap((uid) => [uid, source.objects.get(uid)?.owner ?? '', source.objects.get(uid)?.root ?? '']),
  )
  const { roots, children } = ownership(source, showsSystem, focus)
  const focusRoots = [...wanted].filter((uid) => roots.includes(uid))
  const focused = focusRoots.length > 0 ? focusRoots : roots.slice(-1)
  const childrenOf = (uid: string, limit: number): readonly string[] => {
    const all = children.get(uid) ?? []
    const kept = [...all.filter((child) => !wanted.has(child)), ...all.filter((child) => wanted.has(child))].slice(
      -limit,
    )
    return all.filter((child) => kept.includes(child))
  }

  const stack = (uids: readonly string[], ofFocused: Density, ofOthers: Density): readonly WorkloadRow[] => {
    const rows: WorkloadRow[] = []
    let y = titleHeight
    const add = (uid: string, type: WorkloadRow['type'], depth: number, density: Density, parentY?: number): void => {
      const x = panelPadding + depth * indent
      const height = density === 'full' && type === 'owner' ? 35 : lineHeight
      rows.push({ uid, type, box: rect(x, y, box.width - panelPadding - x, height), ...(parentY && { parentY }) })
      const ownY = y + height
      y = ownY + gap
      if (type === 'pods' || density === 'collapsed') return
      const { kind } = source.objects.get(uid) ?? {}
      if (depth === 0 && ((kind === 'Deployment' && isDrawn(card.drawnParts, 'ReplicaSet')) || kind === 'CronJob'))
        for (const child of childrenOf(uid, density === 'two-owners' ? 2 : maxChildren))
          add(child, 'owner', 1, density, ownY)
      else if (density === 'full' || density === 'compact') add(uid, 'pods', depth + 1, density, ownY)
    }
    for (const uid of uids) add(uid, 'owner', 0, focused.includes(uid) ? ofFocused : ofOthers)
    return rows
  }
  const fits = (row: WorkloadRow): boolean => row.box.y + row.box.height <= box.height - 3

  if (roots.length <= maxTrees)
    for (const [ofFocused, ofOthers] of [
      ['full', 'full'],
      ['compact', 'compact'],
      ['full', 'collapsed'],
    ] as const) {
      const rows = stack(roots, ofFocused, ofOthers)
      if (rows.every(fits)) return { box, rows, hiddenCount: 0 }
    }
  // Other workloads give way to the focused trees, and after them the rows of pods, which also have tiles on their nodes.
  const others = roots.filter((uid) => !focused.includes(uid))
  const panelOf = (shown: readonly string[], rows: readonly WorkloadRow[]): ObjectPanel<WorkloadRow> => ({
    box,
    rows,
    hiddenCount: roots.length - shown.length,
  })
  for (const density of ['compact', 'owners', 'two-owners'] as const) {
    const last = stack(focused, density, 'collapsed').at(-1)
    if (last && !fits(last)) continue
    const spare = Math.floor((box.height - 3 - (last ? bottom(last.box) : 0)) / (lineHeight + gap))
    const kept = new Set([...focused, ...others.slice(0, spare)])
    const shown = roots.filter((uid) => kept.has(uid))
    return panelOf(shown, stack(shown, density, 'collapsed'))
  }
  const collapsed = stack(focused, 'collapsed', 'collapsed').filter(fits)
  const shown = focused.slice(0, 1)
  return focused.length > 1 && collapsed.length > 1
    ? panelOf(
        collapsed.map(({ uid }) => uid),
        collapsed,
      )
    : panelOf(shown, stack(shown, 'two-owners', 'collapsed').filter(fits))
}

export function hasWorkloads({ drawnParts }: NonNullable<Layout['objects']>): boolean {
  return isDrawn(drawnParts, 'Deployment') || isDrawn(drawnParts, 'ReplicaSet')
}

/** System workloads and old ReplicaSets that are scaled to zero are left out, unless they are in `focus`. */
function ownership(
  { byPlural, objects }: SceneSource,
  showsSystem: boolean,
  focus: readonly string[],
): { readonly roots: readonly string[]; readonly children: ReadonlyMap<string, readonly string[]> } {
  const focusRoots = focus.flatMap((uid) => (objects.get(uid)?.pod ? [] : objects.get(uid)?.root))
  const roots: string[] = []
  const children = new Map<string, string[]>()
  for (const uid of plurals.flatMap((plural) => byPlural.get(plural) ?? [])) {
    const object = objects.get(uid)
    if (!object || (!showsSystem && isSystemObject(object) && !focusRoots.includes(object.root))) continue
    const { owner = '', replicas, revision } = object
    const parent = objects.get(owner)
    if (parent?.kind !== 'Deployment' && parent?.kind !== 'CronJob') roots.push(uid)
    else if (
      !replicas ||
      replicas.desired + replicas.current > 0 ||
      revision === parent.revision ||
      focus.includes(uid)
    )
      children.set(owner, [...(children.get(owner) ?? []), uid])
  }
  const createdAtMs = (uid: string): number => objects.get(uid)?.createdAtMs ?? 0
  return { roots: roots.sort((a, b) => createdAtMs(a) - createdAtMs(b)), children }
}
