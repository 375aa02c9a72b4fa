import type { ControllerAction, PodGroup } from '#workers/contract/view-models/workload.ts'
import type { ViewContext } from '../view-context.ts'

const spanMs = 4000

type Detail = {
  readonly replicaSet?: string
  readonly from?: number
  readonly to?: number
  /** A count, a pod's name, or a list of names, depending on the controller. */
  readonly create?: unknown
  readonly delete?: unknown
}

/** The latest decision of each controller about the objects with these UIDs, oldest first. */
export function controllerActions(
  context: ViewContext,
  uids: ReadonlySet<string>,
  groups: readonly PodGroup[],
): readonly ControllerAction[] {
  const latest = new Map<string, ControllerAction>()
  for (const record of context.recent(spanMs)) {
    if (record.type !== 'decision' || !record.about || !uids.has(record.about.uid)) continue
    const { kind: controller, name } = record.about
    if (latest.has(controller)) continue
    const { replicaSet, from = 0, to, create, delete: remove } = record.detail as Detail
    const base = { atMs: record.atMs, controller }
    const images = groups.find(({ owner }) => owner.name === replicaSet)?.images.join(', ')
    const isAmbiguous = groups.filter((group) => group.images.join(', ') === images).length > 1
    const target = replicaSet === undefined ? name : !images || isAmbiguous ? replicaSet.replace(/.*-/, '') : images
    if (record.decision === 'start-job') latest.set(controller, { ...base, type: 'start-job' })
    else if (to !== undefined) latest.set(controller, { ...base, type: 'scale', target, from, to })
    else if (countOf(create) > 0) latest.set(controller, { ...base, type: 'create', count: countOf(create) })
    else if (countOf(remove) > 0) latest.set(controller, { ...base, type: 'delete', count: countOf(remove) })
  }
  return [...latest.values()].reverse()
}

function countOf(value: unknown): number {
  if (Array.isArray(value)) return value.length
  return typeof value === 'number' ? value : Number(value !== undefined)
}
