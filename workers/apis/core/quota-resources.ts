// The resource names that LimitRanges and quotas accept. Like validateResourceName and related functions in
// pkg/apis/core/validation.
import { type FieldError, invalid } from '../../apimachinery/field-error.ts'
import { qualifiedNameErrors } from '../../apimachinery/name-validation.ts'

const compute = ['cpu', 'memory', 'ephemeral-storage']
const quotaResources = new Set([
  ...compute,
  ...[...compute, 'storage'].map((name) => `requests.${name}`),
  ...compute.map((name) => `limits.${name}`),
  'pods',
  'resourcequotas',
  'services',
  'replicationcontrollers',
  'secrets',
  'persistentvolumeclaims',
  'configmaps',
  'services.nodeports',
  'services.loadbalancers',
])

export function isQuotaResource(name: string): boolean {
  return quotaResources.has(name) || /^(requests\.)?hugepages-/.test(name)
}

export function validateResourceName(name: string, path: string): FieldError[] {
  const errors = qualifiedNameErrors(name).map((text) => invalid(path, name, text))
  if (errors.length > 0 || name.includes('/') || name === 'storage' || isQuotaResource(name)) return errors
  return [invalid(path, name, 'must be a standard resource type or fully qualified')]
}

/** Like ValidateResourceQuotaResourceName. */
export function validateQuotaResourceName(name: string, path: string): FieldError[] {
  const errors = validateResourceName(name, path)
  if (name.includes('/') || isQuotaResource(name)) return errors
  return [...errors, invalid(path, name, 'must be a standard resource for quota')]
}

/** Like validateContainerResourceName. */
export function validateContainerResourceName(name: string, path: string): FieldError[] {
  const errors = validateResourceName(name, path)
  if (!name.includes('/')) {
    if (compute.includes(name) || name.startsWith('hugepages-')) return errors
    return [...errors, invalid(path, name, 'must be a standard resource for containers')]
  }
  if (name.includes('kubernetes.io/') || isExtendedResourceName(name)) return errors
  return [...errors, invalid(path, name, "doesn't follow extended resource name standard")]
}

/**
 * A name such as `example.com/gpu`: outside the kubernetes.io domain, and without the quota prefix `requests.`. Like
 * IsExtendedResourceName.
 */
export function isExtendedResourceName(name: string): boolean {
  const isOthers = name.includes('/') && !name.includes('kubernetes.io/') && !name.startsWith('requests.')
  return isOthers && qualifiedNameErrors(`requests.${name}`).length === 0
}
