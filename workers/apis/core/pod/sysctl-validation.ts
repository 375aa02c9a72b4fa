// Validates a pod's sysctls. Like validateSysctls in pkg/apis/core/validation.
import { duplicate, type FieldError, invalid, required } from '#workers/apimachinery/field-error.ts'
import type { PodSecurityContext, PodSpec } from '../types.ts'

const sysctlPattern = /^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$/
const sysctlRule = String.raw`^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$`
const maxSysctl = 253

/** A pod that shares a host namespace must not set that namespace's sysctls. Like pkg/apis/core/validation. */
export type SharedNamespaces = Pick<PodSpec, 'hostIPC' | 'hostNetwork' | 'hostPID' | 'shareProcessNamespace'>
const ownedBy = { hostIPC: /^(?:kernel\.sem$|kernel\.shm|kernel\.msg|fs\.mqueue\.)/, hostNetwork: /^net\./ } as const

export function validateSysctls(
  { sysctls = [] }: PodSecurityContext,
  shared: SharedNamespaces,
  path: string,
): FieldError[] {
  const names = new Set<string>()
  return sysctls.flatMap(({ name }, i) => {
    const at = `${path}[${i}].name`
    const known = name.replaceAll('/', '.')
    if (!name) return [required(at)]
    const errors: FieldError[] = []
    if (name.length > maxSysctl || !sysctlPattern.test(name)) {
      const detail = `must have at most ${maxSysctl} characters and match regex ${sysctlRule}`
      errors.push(invalid(at, name, detail))
    } else if (names.has(known)) errors.push(duplicate(at, name))
    names.add(known)
    for (const host of ['hostIPC', 'hostNetwork'] as const) {
      if (shared[host] && ownedBy[host].test(known)) {
        errors.push(invalid(at, name, `may not be specified when '${host}' is true`))
      }
    }
    return errors
  })
}
