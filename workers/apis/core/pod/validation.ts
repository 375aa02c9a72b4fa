// Validates pod creation and status updates. Other updates are in update-validation.ts. Like ValidatePodCreate and
// ValidatePodStatusUpdate in pkg/apis/core/validation.

import { type FieldError, forbidden, invalid, required } from '#workers/apimachinery/field-error.ts'
import { nameIsDnsSubdomain, qualifiedNameErrors } from '#workers/apimachinery/name-validation.ts'
import {
  validateAnnotations,
  validateLabels,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../../object-meta-validation.ts'
import { validateOnce } from '../../valid-once.ts'
import type { ContainerStatus, Pod, PodSpec, PodTemplateSpec } from '../types.ts'
import { validateIp } from './ip-validation.ts'
import { oldAnnotationRules } from './old-annotations.ts'
import { rareFieldRules } from './rare-fields.ts'
import { podSpecChecks } from './spec-checks.ts'

export const mirrorAnnotation = 'kubernetes.io/config.mirror'

export const specOnce = validateOnce<PodSpec>((spec, path) => podSpecChecks().validate(spec, path))
const templateOnce = validateOnce(validateTemplate)

/** Validates a pod on creation. */
export function validatePod(pod: Pod): FieldError[] {
  const errors = validateObjectMeta(pod.metadata, true, nameIsDnsSubdomain)
  errors.push(...validatePodAnnotations(pod))
  errors.push(...specOnce(pod.spec, 'spec'))
  errors.push(...(rareFieldRules()?.validateClaimNames(pod) ?? []))
  errors.push(...validateImageNames(pod.spec))
  errors.push(...(oldAnnotationRules()?.validateSameProfiles(pod) ?? []))
  if (pod.spec.ephemeralContainers?.length)
    errors.push(forbidden('spec.ephemeralContainers', 'cannot be set on create'))
  if (pod.spec.nodeName && pod.spec.schedulingGates?.length) {
    errors.push(forbidden('spec.nodeName', 'cannot be set until all schedulingGates have been cleared'))
  }
  return errors
}

/** Validates the metadata and spec of an updated pod. Like validatePodMetadataAndSpec. */
export function validatePodAsItIs(pod: Pod, old: Pod): FieldError[] {
  return [
    ...validateObjectMetaUpdate(pod.metadata, old.metadata),
    ...validatePodAnnotations(pod),
    ...specOnce(pod.spec, 'spec'),
    ...validateImageNames(pod.spec),
  ]
}

/** The template of a workload. */
export function validatePodTemplate(template: PodTemplateSpec, path: string): FieldError[] {
  return templateOnce(template, path)
}

/** Upstream leaves `metadata` out of these paths. */
export function validateTemplateMetadata({ metadata }: PodTemplateSpec, path: string): FieldError[] {
  return [
    ...validateLabels(metadata?.labels, `${path}.labels`),
    ...validateAnnotations(metadata?.annotations, `${path}.annotations`),
  ]
}

function validateTemplate(template: PodTemplateSpec, path: string): FieldError[] {
  const errors = validateTemplateMetadata(template, path)
  errors.push(...profileErrors(template.metadata?.annotations, template.spec, `${path}.annotations`))
  errors.push(...specOnce(template.spec, `${path}.spec`))
  if (template.spec.ephemeralContainers?.length) {
    errors.push(forbidden(`${path}.spec.ephemeralContainers`, 'ephemeral containers not allowed in pod template'))
  }
  return errors
}

export function validatePodAnnotations(pod: Pod): FieldError[] {
  const mirror = pod.metadata.annotations?.[mirrorAnnotation]
  const errors: FieldError[] = []
  if (mirror !== undefined && !pod.spec.nodeName) {
    const path = `metadata.annotations[${mirrorAnnotation}]`
    errors.push(invalid(path, mirror, 'must set spec.nodeName if mirror pod annotation is set'))
  }
  const cost = pod.metadata.annotations?.['controller.kubernetes.io/pod-deletion-cost']
  if (cost !== undefined && !/^(?:0|-?[1-9]\d*)$/.test(cost)) {
    const path = 'metadata.annotations[controller.kubernetes.io/pod-deletion-cost]'
    errors.push(invalid(path, cost, 'must be a 32bit integer'))
  }
  return [...errors, ...profileErrors(pod.metadata.annotations, pod.spec, 'metadata.annotations')]
}

function profileErrors(
  annotations: Pod['metadata']['annotations'],
  spec: PodSpec,
  path: string,
): readonly FieldError[] {
  return oldAnnotationRules()?.validateProfileAnnotations(annotations, spec, path) ?? []
}

/** Whitespace around an image, and an image volume without a reference, are allowed in templates, but not in pods. */
export function validateImageNames(spec: PodSpec): FieldError[] {
  const check = (images: readonly (string | undefined)[], path: string) =>
    images.flatMap((image, i) =>
      image !== undefined && image.trim() !== image
        ? [invalid(`${path}[${i}].image`, image, 'must not have leading or trailing whitespace')]
        : [],
    )
  return [
    ...check(
      (spec.containers ?? []).map((one) => one.image),
      'spec.containers',
    ),
    ...check(
      (spec.initContainers ?? []).map((one) => one.image),
      'spec.initContainers',
    ),
    ...(spec.volumes ?? []).flatMap(({ image }, i) =>
      image && !image.reference ? required(`spec.volumes[${i}].image.reference`) : [],
    ),
  ]
}

// ---- updates

export function validateMirrorUpdate(pod: Pod, old: Pod): FieldError[] {
  const before = old.metadata.annotations?.[mirrorAnnotation]
  const after = pod.metadata.annotations?.[mirrorAnnotation]
  if (before === after) return []
  const detail =
    before === undefined ? 'may not add mirror pod annotation' : 'may not remove or update mirror pod annotation'
  return [forbidden(`metadata.annotations[${mirrorAnnotation}]`, detail)]
}

// ---- status

const systemConditions = new Set(['PodScheduled', 'Ready', 'Initialized'])

export function validatePodStatusUpdate(pod: Pod, old: Pod): FieldError[] {
  const errors = validateObjectMetaUpdate(pod.metadata, old.metadata)
  errors.push(...validateMirrorUpdate(pod, old))
  pod.status?.conditions?.forEach((condition, i) => {
    if (systemConditions.has(condition.type)) return
    const at = `status.conditions[${i}].Type`
    errors.push(...qualifiedNameErrors(condition.type).map((text) => invalid(at, condition.type, text)))
  })
  const nominated = pod.status?.nominatedNodeName
  if (nominated && nominated !== old.status?.nominatedNodeName) {
    const at = 'status.nominatedNodeName'
    errors.push(...nameIsDnsSubdomain(nominated, false).map((text) => invalid(at, nominated, text)))
  }
  if (pod.status?.qosClass !== old.status?.qosClass) {
    errors.push(invalid('status.qosClass', pod.status?.qosClass ?? '', 'field is immutable'))
  }
  for (const name of ['containerStatuses', 'initContainerStatuses'] as const) {
    errors.push(...validateStateTransitions(pod, old, name))
  }
  pod.status?.podIPs?.forEach(({ ip }, i) => {
    errors.push(...validateIp(ip, `status.podIPs[${i}]`))
  })
  const claims = new Set(pod.spec.resourceClaims?.map(({ name }) => name))
  pod.status?.resourceClaimStatuses?.forEach(({ name }, i) => {
    const detail = 'must match the name of an entry in `spec.resourceClaims`'
    if (!claims.has(name)) errors.push(invalid(`status.resourceClaimStatuses[${i}].name`, name, detail))
  })
  const generation = pod.status?.observedGeneration ?? 0
  if (generation < 0) errors.push(invalid('status.observedGeneration', generation, 'must be a non-negative integer'))
  return errors
}

/** A terminated container must not run again unless the restart policy allows it. */
function validateStateTransitions(
  pod: Pod,
  old: Pod,
  name: 'containerStatuses' | 'initContainerStatuses',
): FieldError[] {
  const { restartPolicy } = old.spec
  if (restartPolicy === 'Always') return []
  return (old.status?.[name] ?? []).flatMap((before: ContainerStatus, i) => {
    const terminated = before.state?.terminated
    if (!terminated || (terminated.exitCode !== 0 && restartPolicy === 'OnFailure')) return []
    const container = [...(old.spec.initContainers ?? []), ...old.spec.containers].find(
      (one) => one.name === before.name,
    )
    // A container's own restart policy overrides the pod's.
    if (container?.restartPolicy !== undefined) return []
    const after = pod.status?.[name]?.find((status) => status.name === before.name)
    if (after === undefined || after.state?.terminated) return []
    return [forbidden(`status.${name}[${i}].state`, 'may not be transitioned to non-terminated state')]
  })
}
