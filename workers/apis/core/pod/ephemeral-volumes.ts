// Generic ephemeral volumes, whose claims have the lifetime of their pod. Like validateEphemeralVolumeSource in
// pkg/apis/core/validation, and component-helpers/storage/ephemeral.
import { type FieldError, forbidden, invalid, required } from '#workers/apimachinery/field-error.ts'
import { nameIsDnsSubdomain } from '#workers/apimachinery/name-validation.ts'
import { isControlledBy, keyOf } from '#workers/apimachinery/object.ts'
import { validateAnnotations, validateLabels } from '../../object-meta-validation.ts'
import { validateClaimSpec } from '../persistent-volume-claim/validation.ts'
import type { PersistentVolumeClaim, Pod, Volume } from '../types.ts'
import { claimOf } from './volume-claims.ts'

export function validateEphemeralVolume({ ephemeral }: Volume, volumePath: string): FieldError[] {
  const path = `${volumePath}.ephemeral.volumeClaimTemplate`
  if (!ephemeral?.volumeClaimTemplate) return [required(path)]
  const { metadata, spec } = ephemeral.volumeClaimTemplate
  const { annotations, labels, ...others } = metadata ?? {}
  // Upstream derives the path from the Go field name.
  const set = Object.entries(others).flatMap(([field, value]) => (value ? [field === 'uid' ? 'uID' : field] : []))
  return [
    ...validateAnnotations(annotations, `${path}.metadata.annotations`),
    ...validateLabels(labels, `${path}.metadata.labels`),
    ...set.map((field) => forbidden(`${path}.metadata.${field}`, 'cannot be set')),
    ...validateClaimSpec(spec, `${path}.spec`),
  ]
}

/** Generated claim names include the pod's name, so this does not apply to templates. */
export function validateClaimNames(pod: Pod): FieldError[] {
  const { volumes = [] } = pod.spec
  const made = ephemeralClaimsOf(pod)
  return volumes.flatMap((volume, i) => {
    const name = claimOf(pod, volume) ?? ''
    if (!made.has(name)) return []
    const path = `spec.volumes[${i}]`
    if (volume.ephemeral)
      return nameIsDnsSubdomain(name, false).map((text) =>
        invalid(`${path}.name`, volume.name, `PVC name "${name}": ${text}`),
      )
    const detail = 'must not reference a PVC that gets created for an ephemeral volume'
    return [invalid(`${path}.persistentVolumeClaim.claimName`, name, detail)]
  })
}

/** The ephemeral volumes of a pod, by the names of their claims. */
export function ephemeralClaimsOf(pod: Pod): ReadonlyMap<string, Volume> {
  const volumes = (pod.spec.volumes ?? []).filter(({ ephemeral }) => ephemeral)
  return new Map(volumes.map((volume) => [claimOf(pod, volume) ?? '', volume]))
}

/** The error for a claim that has the name of one of the pod's ephemeral claims, but is not owned by the pod. */
export function foreignClaimProblem(pod: Pod, claim: PersistentVolumeClaim): string | undefined {
  if (!ephemeralClaimsOf(pod).has(claim.metadata.name) || isControlledBy(claim, pod.metadata.uid)) return undefined
  return `PVC ${keyOf(claim)} was not created for pod ${keyOf(pod)} (pod is not owner)`
}
