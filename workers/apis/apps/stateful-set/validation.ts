// Like pkg/apis/apps/validation ValidateStatefulSet.
import { deepEqual } from '#workers/apimachinery/deep-equal.ts'
import { type FieldError, invalid, notSupported, required } from '#workers/apimachinery/field-error.ts'
import { dns1123LabelErrors, nameIsDnsLabel } from '#workers/apimachinery/name-validation.ts'
import { validateClaimSpec } from '../../core/persistent-volume-claim/validation.ts'
import { validateTemplateMetadata } from '../../core/pod/validation.ts'
import type { PersistentVolumeClaim, PodTemplateSpec } from '../../core/types.ts'
import { isZero, validateAtMost100Percent, validateIntOrPercent } from '../../int-or-percent.ts'
import { internalObject } from '../../internal-json.ts'
import {
  fieldIsImmutable,
  validateImmutable,
  validateLabelSelector,
  validateNonNegative,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../../object-meta-validation.ts'
import { validateAtMost, validateCounts } from '../../status-counts.ts'
import {
  isEmptySelector,
  isValidSelector,
  validateLastingTemplate,
  validateSelectsTemplate,
} from '../template-validation.ts'
import type { StatefulSet, StatefulSetSpec, StatefulSetUpdateStrategy } from '../types.ts'

export function validateStatefulSet({ metadata, spec }: StatefulSet): FieldError[] {
  return [...validateObjectMeta(metadata, true, nameIsDnsLabel), ...validateSpec(spec), ...validateNewParts(spec)]
}

function validateSpec(spec: StatefulSetSpec): FieldError[] {
  const errors: FieldError[] = []
  const management: string = spec.podManagementPolicy ?? ''
  const path = 'spec.podManagementPolicy'
  if (management === '') errors.push(required(path))
  else if (management !== 'OrderedReady' && management !== 'Parallel') {
    errors.push(invalid(path, management, "must be 'OrderedReady' or 'Parallel'"))
  }
  errors.push(...validateUpdateStrategy(spec.updateStrategy ?? {}))
  for (const name of ['whenDeleted', 'whenScaled'] as const) {
    const policy = spec.persistentVolumeClaimRetentionPolicy?.[name] ?? ''
    if (policy === 'Retain' || policy === 'Delete') continue
    errors.push(notSupported(`spec.persistentVolumeClaimRetentionPolicy.${name}`, policy, ['Retain', 'Delete']))
  }
  errors.push(...validateNonNegative(spec.replicas, 'spec.replicas'))
  errors.push(...validateNonNegative(spec.minReadySeconds, 'spec.minReadySeconds'))
  errors.push(...validateNonNegative(spec.ordinals?.start, 'spec.ordinals.start'))
  if (spec.selector === undefined) errors.push(required('spec.selector'))
  else {
    errors.push(...validateLabelSelector(spec.selector, 'spec.selector'))
    if (isEmptySelector(spec.selector)) {
      errors.push(invalid('spec.selector', spec.selector, 'empty selector is invalid for statefulset'))
    }
  }
  if (!isValidSelector(spec.selector)) return [...errors, invalid('spec.selector', spec.selector, '')]
  errors.push(...validateSelectsTemplate(spec.selector, spec.template))
  // Upstream validates the template's metadata here, and again with the rest of the template.
  errors.push(...validateTemplateMetadata(spec.template, 'spec.template'))
  return [...errors, ...validateLastingTemplate(templateWithClaims(spec), 'StatefulSet')]
}

/** These rules apply only on creation, because existing StatefulSets may violate them. */
function validateNewParts({ serviceName, volumeClaimTemplates = [] }: StatefulSetSpec): FieldError[] {
  const at = 'spec.serviceName'
  return [
    ...(serviceName ? dns1123LabelErrors(serviceName).map((text) => invalid(at, serviceName, text)) : []),
    ...volumeClaimTemplates.flatMap((claim, i) =>
      validateClaimSpec(claim.spec ?? {}, `spec.volumeClaimTemplates[${i}].spec`),
    ),
  ]
}

/** Adds a volume for each claim template, so that containers can mount it. */
function templateWithClaims({ template, volumeClaimTemplates = [] }: StatefulSetSpec): PodTemplateSpec {
  if (volumeClaimTemplates.length === 0) return template
  const claimed = new Set(volumeClaimTemplates.map(({ metadata }) => metadata.name))
  const others = (template.spec.volumes ?? []).filter(({ name }) => !claimed.has(name))
  const claims = [...claimed].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }))
  return { ...template, spec: { ...template.spec, volumes: [...others, ...claims] } }
}

function validateUpdateStrategy(strategy: StatefulSetUpdateStrategy): FieldError[] {
  const { type, rollingUpdate } = strategy
  const path = 'spec.updateStrategy'
  if (!type) return [required(path)]
  if (type === 'OnDelete') {
    if (rollingUpdate === undefined) return []
    return [invalid(`${path}.rollingUpdate`, rollingUpdate, "only allowed for updateStrategy 'RollingUpdate'")]
  }
  if (type !== 'RollingUpdate') {
    const shown = internalObject('apps.v1.StatefulSetUpdateStrategy', strategy)
    return [invalid(path, shown, "must be 'RollingUpdate' or 'OnDelete'")]
  }
  const { partition, maxUnavailable } = rollingUpdate ?? {}
  const errors = validateNonNegative(partition, `${path}.rollingUpdate.partition`)
  if (maxUnavailable === undefined) return errors
  const at = `${path}.rollingUpdate.maxUnavailable`
  errors.push(...validateIntOrPercent(maxUnavailable, at))
  if (isZero(maxUnavailable)) errors.push(invalid(at, maxUnavailable, 'cannot be 0'))
  return [...errors, ...validateAtMost100Percent(maxUnavailable, at)]
}

export function validateStatefulSetUpdate(statefulSet: StatefulSet, old: StatefulSet): FieldError[] {
  const errors = validateObjectMetaUpdate(statefulSet.metadata, old.metadata)
  if (statefulSet.spec === old.spec) return errors
  const { spec } = statefulSet
  errors.push(...validateSpec(spec), ...validateImmutable(spec.selector, old.spec.selector, 'spec.selector'))
  if (!deepEqual(spec.volumeClaimTemplates, old.spec.volumeClaimTemplates)) {
    const shown = spec.volumeClaimTemplates?.map(internalClaim) ?? null
    errors.push(invalid('spec.volumeClaimTemplates', shown, fieldIsImmutable))
  }
  for (const name of ['serviceName', 'podManagementPolicy'] as const)
    errors.push(...validateImmutable(spec[name] ?? '', old.spec[name] ?? '', `spec.${name}`))
  return errors
}

/** The internal type embeds its metadata, whose fields therefore come first and keep their JSON names. */
function internalClaim(claim: PersistentVolumeClaim): object {
  return { ...claim.metadata, ...internalObject('core.v1.PersistentVolumeClaim', claim, ['spec', 'status']) }
}

const parts = ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas']

export function validateStatefulSetStatusUpdate(statefulSet: StatefulSet, old: StatefulSet): FieldError[] {
  const status = statefulSet.status ?? { replicas: 0 }
  const errors = [
    ...validateCounts(status, ['replicas', ...parts, 'observedGeneration', 'collisionCount']),
    ...validateAtMost(status, parts, 'replicas', 'cannot be greater than status.replicas'),
    ...validateAtMost(status, ['availableReplicas'], 'readyReplicas', 'cannot be greater than status.readyReplicas'),
    ...validateObjectMetaUpdate(statefulSet.metadata, old.metadata),
  ]
  const before = old.status?.collisionCount
  if (before !== undefined && (status.collisionCount ?? -1) < before) {
    errors.push(invalid('status.collisionCount', status.collisionCount ?? 0, 'cannot be decremented'))
  }
  return errors
}
