// Validates Service updates. Like ValidateServiceUpdate in pkg/apis/core/validation.
import { type FieldError, invalid } from '#workers/apimachinery/field-error.ts'
import { validateObjectMetaUpdate } from '../../object-meta-validation.ts'
import type { Service } from '../types.ts'
import { validateService } from './validation.ts'

export function validateServiceUpdate(service: Service, old: Service): FieldError[] {
  const errors = validateObjectMetaUpdate(service.metadata, old.metadata)
  if (service.spec === old.spec) return errors
  const external = service.spec.type === 'ExternalName' || old.spec.type === 'ExternalName'
  const before = old.spec.clusterIPs?.[0]
  const after = service.spec.clusterIPs?.[0]
  if (!external && before !== undefined && before !== '') {
    const path = 'spec.clusterIPs[0]'
    if (!after) errors.push(invalid(path, service.spec.clusterIPs, 'primary clusterIP can not be unset'))
    else if (after !== before) errors.push(invalid(path, service.spec.clusterIPs, 'may not change once set'))
  }
  const [oldFamily, family] = [old.spec.ipFamilies?.[0], service.spec.ipFamilies?.[0]]
  if (!external && oldFamily !== undefined && family !== oldFamily) {
    errors.push(invalid('spec.ipFamilies[0]', service.spec.ipFamilies, 'may not change once set'))
  }
  if (service.spec.type === 'LoadBalancer' && old.spec.type === 'LoadBalancer') {
    if (service.spec.loadBalancerClass !== old.spec.loadBalancerClass) {
      errors.push(invalid('spec.loadBalancerClass', service.spec.loadBalancerClass, 'may not change once set'))
    }
  }
  return [...errors, ...validateService(service)]
}
