// Identifies the volumes of a pod that affect scheduling.

import { claimOf } from '../../apis/core/pod/volume-claims.ts'
import type { Pod, Volume } from '../../apis/core/types.ts'

/** Whether the pod has a claim or an exclusive disk, and so needs the volume filters. */
export function needsVolumes(pod: Pod): boolean {
  return (pod.spec.volumes ?? []).some((volume) => claimOf(pod, volume) !== undefined || isExclusiveDisk(volume))
}

/** An inline network disk that cannot be shared freely between pods. */
export function isExclusiveDisk({ gcePersistentDisk, awsElasticBlockStore, iscsi, rbd }: Volume): boolean {
  return (gcePersistentDisk ?? awsElasticBlockStore ?? iscsi ?? rbd) !== undefined
}
