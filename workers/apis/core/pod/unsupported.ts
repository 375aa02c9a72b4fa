// Pod fields that the simulation does not implement. Those that would be misleading to accept are rejected here. Those without a
// visible effect are listed in docs/fields.md.

import type { FieldError } from '#workers/apimachinery/field-error.ts'
import { forbidden } from '#workers/apimachinery/field-error.ts'
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { retirementOf } from '#workers/apimachinery/retired-software.ts'
import { storedFieldWarnings, volumeSourceWarnings } from '../../stored-fields.ts'
import type { Container, PodSpec, Volume } from '../types.ts'

type Rule<T> = {
  /** Field path relative to the object. */
  readonly field: string
  /** The feature for `notSupported`. */
  readonly what: string
  isUsed(object: T): boolean
}

const podRules: readonly Rule<PodSpec>[] = [
  { field: 'os.name', what: 'Windows', isUsed: (spec) => spec.os?.name === 'windows' },
  { field: 'schedulingGroup', what: 'a pod group', isUsed: (spec) => spec.schedulingGroup !== undefined },
  {
    field: 'securityContext.windowsOptions',
    what: 'Windows',
    isUsed: (spec) => spec.securityContext?.windowsOptions !== undefined,
  },
]

const containerRules: readonly Rule<Container>[] = [
  { field: 'volumeDevices', what: 'a block device', isUsed: (container) => Boolean(container.volumeDevices?.length) },
  {
    field: 'securityContext.windowsOptions',
    what: 'Windows',
    isUsed: (container) => container.securityContext?.windowsOptions !== undefined,
  },
]

const volumeRules: readonly Rule<Volume>[] = [
  {
    field: 'projected.sources',
    what: 'a trust bundle or pod certificate',
    isUsed: ({ projected }) =>
      Boolean(projected?.sources?.some((source) => source.clusterTrustBundle || source.podCertificate)),
  },
]

export function unsupportedInPod(spec: PodSpec, path: string): FieldError[] {
  return rejections(podRules, spec, path)
}

export function unsupportedVolume(volume: Volume, path: string): FieldError[] {
  return rejections(volumeRules, volume, path)
}

export function unsupportedInContainer(container: Container, path: string): FieldError[] {
  return rejections(containerRules, container, path)
}

/** For fields that are accepted, although a learner would look for their effect. */
export function noEffectWarnings(spec: PodSpec, path: string): string[] {
  const fields = spec.hostUsers === false ? ['hostUsers'] : []
  for (const list of ['initContainers', 'containers'] as const)
    spec[list]?.forEach(({ securityContext, volumeMounts, restartPolicy, restartPolicyRules }, i) => {
      const at = `${list}[${i}]`
      if (securityContext?.procMount === 'Unmasked') fields.push(`${at}.securityContext.procMount`)
      // The kubelet retries a failed init container by the pod's policy alone.
      const isInit = list === 'initContainers' && restartPolicy !== 'Always'
      if (isInit && restartPolicy && (restartPolicy === 'Never') !== (spec.restartPolicy === 'Never'))
        fields.push(`${at}.restartPolicy`)
      restartPolicyRules?.forEach(({ action }, j) => {
        if (isInit || action === 'RestartAllContainers') fields.push(`${at}.restartPolicyRules[${j}] (${action})`)
      })
      volumeMounts?.forEach(({ recursiveReadOnly = 'Disabled' }, j) => {
        if (recursiveReadOnly !== 'Disabled') fields.push(`${at}.volumeMounts[${j}].recursiveReadOnly`)
      })
    })
  const ofContainers = (['initContainers', 'containers'] as const).flatMap((list) =>
    (spec[list] ?? []).flatMap((container, i) => [
      ...storedFieldWarnings('Container', container, `${path}.${list}[${i}].`),
      ...withdrawnImageWarnings(container.image ?? '', `${path}.${list}[${i}].image`),
    ]),
  )
  return [
    ...fields.map((field) => `${path}.${field} has no effect in this simulation`),
    // The user of `kubectl debug node` has not asked for its `hostIPC`.
    ...(spec.containers[0]?.name === 'debugger' ? [] : storedFieldWarnings('PodSpec', spec, `${path}.`)),
    ...ofContainers,
    ...(spec.volumes ?? []).flatMap((volume, i) => volumeSourceWarnings(volume, `${path}.volumes[${i}]`, true)),
  ]
}

/** Tutorials still use these images, which once could be pulled. */
function withdrawnImageWarnings(image: string, path: string): string[] {
  const { archive, isWithdrawn, since } = retirementOf(image) ?? {}
  if (!archive && !isWithdrawn) return []
  return [`${path}: ${image} was withdrawn in ${since}. It runs in this simulation, but a real cluster cannot pull it`]
}

function rejections<T>(rules: readonly Rule<T>[], object: T, path: string): FieldError[] {
  const errors: FieldError[] = []
  for (const rule of rules) if (rule.isUsed(object)) errors.push(rejection(`${path}.${rule.field}`, rule.what))
  return errors
}

export function rejection(path: string, what: string): FieldError {
  return forbidden(path, notSupported(what))
}
