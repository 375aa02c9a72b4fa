// The API server's internal form of a pod spec, in which a few fields are located differently. Like pkg/apis/core/types.go.
import { internalObject, sorted } from '../../internal-json.ts'
import type { PodSpec, PodTemplateSpec } from '../types.ts'

type Plain = Readonly<Record<string, unknown>>

/** The field order of the internal types that differ from the versioned API. */
const orders = {
  spec: [
    ...['volumes', 'initContainers', 'containers', 'ephemeralContainers', 'restartPolicy'],
    ...['terminationGracePeriodSeconds', 'activeDeadlineSeconds', 'dnsPolicy', 'nodeSelector', 'serviceAccountName'],
    ...['automountServiceAccountToken', 'nodeName', 'securityContext', 'imagePullSecrets', 'hostname', 'subdomain'],
    ...['setHostnameAsFQDN', 'affinity', 'schedulerName', 'tolerations', 'hostAliases', 'priorityClassName'],
    ...['priority', 'preemptionPolicy', 'dnsConfig', 'readinessGates', 'runtimeClassName', 'overhead'],
    ...['enableServiceLinks', 'topologySpreadConstraints', 'os', 'schedulingGates', 'resourceClaims', 'resources'],
    ...['hostnameOverride', 'schedulingGroup'],
  ],
  securityContext: [
    ...['seLinuxOptions', 'windowsOptions', 'runAsUser', 'runAsGroup', 'runAsNonRoot', 'supplementalGroups'],
    ...['supplementalGroupsPolicy', 'fsGroup', 'fsGroupChangePolicy', 'sysctls', 'seccompProfile', 'appArmorProfile'],
    ...['seLinuxChangePolicy'],
  ],
}

/** The pod spec fields that the internal type keeps in the security context. */
const hostFields = ['hostNetwork', 'hostPID', 'hostIPC', 'shareProcessNamespace', 'hostUsers'] as const

export function internalPodSpec(spec: PodSpec): Plain {
  const inner = internalObject('core.v1.PodSpec', spec, orders.spec)
  const context = spec.securityContext && {
    ...Object.fromEntries(
      hostFields.map((name) => [name.charAt(0).toUpperCase() + name.slice(1), hostField(spec, name)]),
    ),
    ...internalObject('core.v1.PodSecurityContext', spec.securityContext, orders.securityContext),
  }
  return { ...inner, SecurityContext: context ?? null }
}

export function internalPodTemplate(template: PodTemplateSpec): Plain {
  const metadata = Object.entries(template.metadata ?? {}).map(([name, value]) => [name, sorted(value)])
  return { ...(Object.fromEntries(metadata) as Plain), Spec: internalPodSpec(template.spec) }
}

function hostField(spec: PodSpec, name: (typeof hostFields)[number]): unknown {
  return spec[name] ?? (name === 'shareProcessNamespace' || name === 'hostUsers' ? null : false)
}
