import { type Manifest, type ObjectCheck, objectChecks } from '../../../../lesson/object-checks.ts'
import { userObjects } from '../../../../lesson/user-objects.ts'
import { inspect, snapshot } from '../../../bridge/commands.ts'
import { currentCluster } from '../../../state/cluster/cluster-store.ts'
import { controlPlaneViews, viewsOf } from '../../../state/views/views-of.ts'

/** What the run offers for a step. */
export type RunChoices = {
  readonly checks: readonly ObjectCheck[]
  readonly views: readonly string[]
  /** The run has more than `maxObjects` objects. */
  readonly isTruncated: boolean
}

export const maxObjects = 100

export async function loadRunChoices(): Promise<RunChoices> {
  const { objects, machineNames } = currentCluster()
  const all = userObjects(objects.values(), snapshot().inputs)
  const newest = all.slice(0, maxObjects)
  const views = new Set([
    'diagram',
    ...newest.flatMap(({ uid }) => viewsOf({ type: 'object', uid })),
    ...machineNames.flatMap((name) => viewsOf({ type: 'machine', name })),
    ...Object.values(controlPlaneViews),
  ])
  const { parse } = await import('yaml')
  const checks = await Promise.all(
    newest.map(async ({ uid, plural }) => {
      const inspection = await inspect({ type: 'object', uid })
      return inspection?.type === 'object' ? objectChecks(parse(inspection.yaml) as Manifest, plural) : []
    }),
  )
  return { checks: checks.flat(), views: [...views], isTruncated: all.length > maxObjects }
}
