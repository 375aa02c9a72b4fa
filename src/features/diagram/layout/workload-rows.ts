// Places the ownership trees (Deployment → ReplicaSet → pods) on the objects card, in as much detail as fits.
import { rect } from './geometry.ts'
import { isSystemObject } from './groups.ts'
import type { Layout, SceneSource } from './model.ts'
import { type ObjectPanel, type ObjectRow, panelPadding, serviceRows, titleHeight } from './service-rows.ts'

/** A `pods` row shows the pods that `uid` owns. `parentY` is where the arrow from the row's owner starts. */
export type WorkloadRow = ObjectRow & { readonly type: 'owner' | 'pods'; readonly parentY?: number }

type Density = 'full' | 'compact' | 'collapsed'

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

/** `focus` is the uid of an object whose tree stays expanded when not all of them can; the default is the newest tree. */
export function workloadRows(
  card: NonNullable<Layout['objects']>,
  source: SceneSource,
  showsSystem: boolean,
  focus: string,
): ObjectPanel<WorkloadRow> {
  const services = serviceRows(card, source).box
  const box = card.isBelow ? rect(0, 0, services.x - 6, services.height) : rect(0, 0, services.width, services.y - 6)
  const { roots, children } = ownership(source, showsSystem)
  const focusRoot = source.objects.get(focus)?.root ?? ''
  const focused = roots.includes(focusRoot) ? focusRoot : roots.at(-1)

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
      if (depth > 0 || (kind !== 'Deployment' && kind !== 'CronJob')) add(uid, 'pods', depth + 1, density, ownY)
      else for (const child of (children.get(uid) ?? []).slice(-maxChildren)) add(child, 'owner', 1, density, ownY)
    }
    for (const uid of uids) add(uid, 'owner', 0, uid === focused ? ofFocused : ofOthers)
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
  for (let count = Math.min(roots.length, maxTrees); ; count--) {
    const first = roots.slice(0, count)
    const shown = focused === undefined || first.includes(focused) ? first : [...first.slice(0, -1), focused]
    const rows = stack(shown, 'compact', 'collapsed')
    if (count <= 1 || rows.every(fits))
      return { box, rows: rows.filter(fits), hiddenCount: roots.length - shown.length }
  }
}

/** Old ReplicaSets that are scaled to zero are left out. */
function ownership(
  { byPlural, objects }: SceneSource,
  showsSystem: boolean,
): { readonly roots: readonly string[]; readonly children: ReadonlyMap<string, readonly string[]> } {
  const roots: string[] = []
  const children = new Map<string, string[]>()
  for (const uid of plurals.flatMap((plural) => byPlural.get(plural) ?? [])) {
    const object = objects.get(uid)
    if (!object || (!showsSystem && isSystemObject(object))) continue
    const { owner = '', replicas, revision } = object
    const parent = objects.get(owner)
    if (parent?.kind !== 'Deployment' && parent?.kind !== 'CronJob') roots.push(uid)
    else if (!replicas || replicas.desired + replicas.current > 0 || revision === parent.revision)
      children.set(owner, [...(children.get(owner) ?? []), uid])
  }
  const createdAtMs = (uid: string): number => objects.get(uid)?.createdAtMs ?? 0
  return { roots: roots.sort((a, b) => createdAtMs(a) - createdAtMs(b)), children }
}
