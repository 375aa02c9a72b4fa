// Which volumes of a pod matter for where it can run.

import { claimOf } from '../../apis/core/pod/volume-claims.ts'
import type { Pod, Volume } from '../../apis/core/types.ts'

/** Whether a pod has volumes that not every node can give it. */
export function needsVolumes(pod: Pod): boolean {
  return (pod.spec.volumes ?? []).some((volume) => claimOf(pod, volume) !== undefined || isExclusiveDisk(volume))
}

/** A disk that is somewhere, and not everybody's at a time. */
export function isExclusiveDisk({ gcePersistentDisk, awsElasticBlockStore, iscsi, rbd }: Volume): boolean {
  return (gcePersistentDisk ?? awsElasticBlockStore ?? iscsi ?? rbd) !== undefined
}
