// Where a workload keeps its data.
import type { PersistentVolume, PersistentVolumeClaim, Pod, PodSpec } from '#workers/apis/core/types.ts'
import type { AppData } from '#workers/contract/view-models/app.ts'
import type { ObjectName } from '#workers/contract/view-models/object-name.ts'
import { storeVolumesOf, temporaryStoreOf } from '#workers/well-known/temporary-data.ts'
import { diskOf } from '../storage/disk.ts'
import { nameOf, type ViewContext } from '../view-context.ts'
import { podSpecOf, type Workload } from '../workload/workload.ts'

/** A claim that does not exist has no data. */
export function dataOf(
  context: ViewContext,
  workload: Workload,
  claims: readonly ObjectName[],
  pods: readonly Pod[],
): AppData[] {
  const stored = [...new Set(claims.map(({ uid }) => uid))].flatMap((uid): AppData[] => {
    const claim = context.viewState.objects.get(uid)?.object as PersistentVolumeClaim | undefined
    if (!claim) return []
    const volume = context.find<PersistentVolume>(['PersistentVolume'], claim.spec.volumeName ?? '')
    return [{ claim: nameOf(claim), node: (volume && diskOf(context, volume, pods).node?.name) ?? '' }]
  })
  const spec = specWithClaims(workload)
  if (!spec) return stored
  if (temporaryStoreOf(spec)) return [{ node: '' }, ...stored]
  const nodes = pods.length > 0 ? pods.map((pod) => pod.spec.nodeName ?? '') : ['']
  const onNodes = (storeVolumesOf(spec) ?? []).flatMap(({ hostPath }) =>
    hostPath ? nodes.map((node) => ({ hostPath: hostPath.path, node })) : [],
  )
  return [...stored, ...onNodes]
}

/** Each pod of a StatefulSet gets a volume for each claim template, in place of any other of that name. */
function specWithClaims(workload: Workload): PodSpec | undefined {
  const spec = podSpecOf(workload)
  const names = workload.spec.volumeClaimTemplates?.map(({ metadata }) => metadata?.name ?? '') ?? []
  const others = spec?.volumes?.filter(({ name }) => !names.includes(name)) ?? []
  const claims = names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } }))
  return spec && { ...spec, volumes: [...claims, ...others] }
}
