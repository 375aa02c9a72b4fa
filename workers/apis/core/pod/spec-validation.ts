// Like ValidatePodSpec in pkg/apis/core/validation.
import { type FieldError, invalid, notSupported, required } from '#workers/apimachinery/field-error.ts'
import { dns1123LabelErrors, nameIsDnsSubdomain, qualifiedNameErrors } from '#workers/apimachinery/name-validation.ts'

import { validateLabels } from '../../object-meta-validation.ts'
import type { PodSpec } from '../types.ts'
import { validateContainers, validateEphemeralContainers, validateInitContainers } from './container-validation.ts'
import { rareFieldRules } from './rare-fields.ts'
import { validateResources } from './resource-validation.ts'
import { validateAffinity, validateTolerations } from './scheduling-validation.ts'
import { validatePodSecurityContext } from './security-validation.ts'
import { unsupportedInPod } from './unsupported.ts'
import { validateVolumes } from './volume-validation.ts'

export function validatePodSpec(spec: PodSpec, path: string): FieldError[] {
  const errors: FieldError[] = []
  const rare = rareFieldRules()
  if (spec.terminationGracePeriodSeconds === undefined) errors.push(required(`${path}.terminationGracePeriodSeconds`))
  const { names: volumes, errors: volumeErrors } = validateVolumes(spec.volumes ?? [], `${path}.volumes`)
  errors.push(...volumeErrors)
  errors.push(...validateContainers(spec, volumes, `${path}.containers`))
  errors.push(...validateInitContainers(spec, volumes, `${path}.initContainers`))
  errors.push(...validateEphemeralContainers(spec, volumes, `${path}.ephemeralContainers`))
  errors.push(...(rare?.validatePodResources(spec, `${path}.resources`) ?? []))
  errors.push(...validateHostPorts(spec, path))
  errors.push(...oneOf(spec.restartPolicy, ['Always', 'OnFailure', 'Never'], `${path}.restartPolicy`))
  const dnsPolicies = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None']
  errors.push(...oneOf(spec.dnsPolicy, dnsPolicies, `${path}.dnsPolicy`))
  errors.push(...validateLabels(spec.nodeSelector, `${path}.nodeSelector`))
  if (spec.securityContext) {
    errors.push(...validatePodSecurityContext(spec.securityContext, spec, `${path}.securityContext`))
  }
  if (spec.shareProcessNamespace && spec.hostPID) {
    const detail = 'ShareProcessNamespace and HostPID cannot both be enabled'
    errors.push(invalid(`${path}.shareProcessNamespace`, true, detail))
  }
  errors.push(...(rare?.validateHostUsers(spec, path) ?? []))
  if (spec.affinity) errors.push(...validateAffinity(spec.affinity, `${path}.affinity`))
  errors.push(...(rare?.validateDns(spec, `${path}.dnsConfig`) ?? []))
  spec.readinessGates?.forEach((gate, i) => {
    const at = `${path}.readinessGates[${i}].conditionType`
    errors.push(...qualifiedNameErrors(gate.conditionType).map((text) => invalid(at, gate.conditionType, text)))
  })
  errors.push(...(rare?.validateGates(spec, `${path}.schedulingGates`) ?? []))
  const spread = spec.topologySpreadConstraints
  if (spread) errors.push(...(rare?.validateSpreadConstraints(spread, `${path}.topologySpreadConstraints`) ?? []))
  errors.push(...(rare?.validateHostnameOverride(spec, `${path}.hostnameOverride`) ?? []))
  errors.push(...validateNames(spec, path))
  if (spec.tolerations) errors.push(...validateTolerations(spec.tolerations, `${path}.tolerations`))
  errors.push(...(rare?.validateHostAliases(spec, `${path}.hostAliases`) ?? []))
  errors.push(...(rare?.validateResourceClaims(spec, path) ?? []))
  if (spec.overhead) errors.push(...validateResources({ limits: spec.overhead }, `${path}.overhead`))
  if (spec.os && !operatingSystems.includes(spec.os.name))
    errors.push(spec.os.name ? notSupported(`${path}.os`, spec.os.name, operatingSystems) : required(`${path}.os.name`))
  return [...errors, ...unsupportedInPod(spec, path)]
}

const operatingSystems: readonly string[] = ['linux', 'windows']

function oneOf(value: string | undefined, values: readonly string[], path: string): FieldError[] {
  if (!value) return [required(path)]
  return values.includes(value) ? [] : [notSupported(path, value, values)]
}

/** With hostNetwork, hostPort must equal containerPort. */
function validateHostPorts(spec: PodSpec, path: string): FieldError[] {
  if (!spec.hostNetwork) return []
  const detail = 'must match `containerPort` when `hostNetwork` is true'
  return (spec.containers ?? []).flatMap((container, i) =>
    (container.ports ?? []).flatMap((port, j) =>
      port.hostPort && port.hostPort !== port.containerPort
        ? [invalid(`${path}.containers[${i}].ports[${j}].hostPort`, port.hostPort, detail)]
        : [],
    ),
  )
}

function validateNames(spec: PodSpec, path: string): FieldError[] {
  const errors: FieldError[] = []
  for (const name of ['serviceAccountName', 'nodeName', 'priorityClassName', 'runtimeClassName'] as const) {
    const value = spec[name]
    if (!value) continue
    errors.push(...nameIsDnsSubdomain(value, false).map((text) => invalid(`${path}.${name}`, value, text)))
  }
  const deadline = spec.activeDeadlineSeconds
  if (deadline !== undefined && (deadline < 1 || deadline > 2 ** 31 - 1)) {
    errors.push(invalid(`${path}.activeDeadlineSeconds`, deadline, 'must be between 1 and 2147483647, inclusive'))
  }
  for (const name of ['hostname', 'subdomain'] as const) {
    const value = spec[name]
    if (value) errors.push(...dns1123LabelErrors(value).map((text) => invalid(`${path}.${name}`, value, text)))
  }
  if (spec.preemptionPolicy !== undefined) {
    errors.push(...oneOf(spec.preemptionPolicy, ['PreemptLowerPriority', 'Never'], `${path}.preemptionPolicy`))
  }
  return errors
}
