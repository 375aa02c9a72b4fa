// How the volumes of the application's pods are bound and attached now.
import { claimsOf } from '../../apis/core/pod/volume-claims.ts'
import type { PersistentVolume, Pod } from '../../apis/core/types.ts'
import type { VolumeAttachment } from '../../apis/storage/types.ts'
import type { Simulation } from '../../simulation/simulation.ts'

type AttachedDisk = { readonly claim: string; readonly node: string }

export function volumesOf({ trace }: Simulation, pod: Pod): readonly PersistentVolume[] {
  const claims = claimsOf(pod)
  if (claims.length === 0) return []
  return (trace.storedObjects('', 'PersistentVolume') as readonly PersistentVolume[]).filter(
    ({ spec: { claimRef } }) => claimRef?.namespace === pod.metadata.namespace && claims.includes(claimRef?.name ?? ''),
  )
}

/** The pod's volumes that attach to one node at a time, and where they are attached. */
export function attachedDisks(simulation: Simulation, pod: Pod): readonly AttachedDisk[] {
  return volumesOf(simulation, pod)
    .filter(({ spec }) => !spec.accessModes?.some((mode) => mode.endsWith('Many')))
    .flatMap((volume) =>
      (simulation.trace.storedObjects('storage.k8s.io', 'VolumeAttachment') as readonly VolumeAttachment[])
        .filter(({ spec }) => spec.source.persistentVolumeName === volume.metadata.name)
        .map(({ spec }) => ({ claim: volume.spec.claimRef?.name ?? '', node: spec.nodeName })),
    )
}

/** The disk that the pod waits for because another node has it, which Kubernetes reports as a Multi-Attach error. */
export function diskHeldElsewhere(simulation: Simulation, pod: Pod): AttachedDisk | undefined {
  if (!pod.spec.nodeName || pod.status?.phase !== 'Pending') return undefined
  return attachedDisks(simulation, pod).find(({ node }) => node !== pod.spec.nodeName)
}
