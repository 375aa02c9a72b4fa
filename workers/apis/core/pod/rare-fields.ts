// Fields that no pod of a booting cluster has: their rules (rare-field-rules.ts) are brought in with the first pod or
// template that has one, and find nothing to say of any other.
import type { Container, PodSpec } from '../types.ts'

type Rules = typeof import('./rare-field-rules.ts')

let rules: Rules | undefined

/** Undefined: nobody has sent any. */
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
