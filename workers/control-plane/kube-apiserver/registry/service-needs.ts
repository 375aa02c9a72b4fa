// The addresses and node ports that a Service needs.
import type { FieldError } from '#workers/apimachinery/field-error.ts'
import { invalidStatus } from '#workers/apimachinery/status-error.ts'
import type { Service, ServiceSpec } from '#workers/apis/core/types.ts'
import { reject } from '../status-error.ts'

/** The pending allocations of a write. `undo` runs if it fails, and `release` if it succeeds. */
export type Ledger = { readonly undo: (() => void)[]; readonly release: (() => void)[] }

export function rejectFields(service: Service, errors: readonly FieldError[]): never {
  return reject(invalidStatus({ group: '', kind: 'Service' }, service.metadata.name, errors))
}

export function nodePortsOf(spec: ServiceSpec | undefined): readonly number[] {
  const ports = (spec?.ports ?? []).flatMap(({ nodePort }) => (nodePort ? [nodePort] : []))
  return spec?.healthCheckNodePort ? [...ports, spec.healthCheckNodePort] : ports
}

export function needsIp({ type = 'ClusterIP' }: ServiceSpec): boolean {
  return type !== 'ExternalName'
}

export function needsPorts({ type }: ServiceSpec): boolean {
  return type === 'NodePort' || type === 'LoadBalancer'
}
