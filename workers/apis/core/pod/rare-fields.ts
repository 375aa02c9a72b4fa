// Fields that no built-in pod uses. Their rules (rare-field-rules.ts) load with the first pod or template that has one, and
// report nothing for other pods.
import type { Container, PodSpec } from '../types.ts'

type Rules = typeof import('./rare-field-rules.ts')

let rules: Rules | undefined

/** Undefined until a request has used such a field. */
export function rareFieldRules(): Rules | undefined {
  return rules
}

export async function openRareFieldRules(): Promise<Rules> {
  rules = await import('./rare-field-rules.ts')
  return rules
}

const fields = [
  'dnsConfig',
  'hostAliases',
  'hostnameOverride',
  'hostUsers',
  'resourceClaims',
  'resources',
  'schedulingGates',
  'topologySpreadConstraints',
] as const

export function hasRareFields(spec: PodSpec): boolean {
  return Boolean(
    fields.some((field) => spec[field] !== undefined) ||
      spec.dnsPolicy === 'None' ||
      spec.affinity?.podAffinity ||
      spec.affinity?.podAntiAffinity ||
      spec.securityContext?.sysctls ||
      spec.volumes?.some(({ ephemeral }) => ephemeral) ||
      spec.containers?.some(hasClaims) ||
      spec.initContainers?.some(hasClaims),
  )
}

function hasClaims({ resources }: Container): boolean {
  return resources?.claims !== undefined
}
