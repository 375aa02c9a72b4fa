// Allocates a Service's cluster IP and node ports when it is written, and releases them when it is deleted. Like
// pkg/registry/core/service/storage/alloc.go.
//
// Allocation is transactional: new values are rolled back if the write fails, and old ones are released only after it
// succeeds.
import { type FieldError, invalid } from '#workers/apimachinery/field-error.ts'
import { type KubeObject, keyOf } from '#workers/apimachinery/object.ts'
import { internalErrorStatus } from '#workers/apimachinery/status-error.ts'
import { validateClusterIps } from '#workers/apis/core/service/validation.ts'
import type { Service, ServiceSpec } from '#workers/apis/core/types.ts'
import type { Server } from '../server.ts'
import { reject } from '../status-error.ts'
import type { ClusterIpAllocator, NodePortAllocator } from './allocators.ts'
import type { RegistryHooks } from './registry.ts'
import { type Ledger, needsIp, needsPorts, nodePortsOf, rejectFields } from './service-needs.ts'

/** Returns lazily loaded code, or pauses the write until it has loaded. */
type Need = <T>(code: () => Promise<T>) => T

export function serviceHooks(ips: ClusterIpAllocator, ports: NodePortAllocator, need: Need): RegistryHooks {
  return {
    begin: (object, old) => {
      const ledger: Ledger = { undo: [], release: [] }
      const revert = () => {
        for (const undo of ledger.undo.splice(0)) undo()
      }
      try {
        const service = allocate(object as Service, old as Service | undefined, ips, ports, ledger, need)
        const finish = () => {
          for (const release of ledger.release.splice(0)) release()
          ledger.undo.splice(0)
        }
        return { object: service as KubeObject, revert, finish }
      } catch (error) {
        revert()
        throw error
      }
    },
    afterDelete: (object) => {
      const { spec } = object as Service
      for (const ip of ipsOf(spec)) ips.release(ip)
      for (const port of nodePortsOf(spec)) ports.release(port)
    },
  }
}

/**
 * Keeps the allocators in sync with existing Services and with other servers' allocations. Unlike Kubernetes, which
 * stores its allocations, two servers may allocate the same value before they see each other's write.
 */
export function followServices(server: Server, ips: ClusterIpAllocator, ports: NodePortAllocator): void {
  const cache = server.registry('', 'services')?.storage.cache
  if (!cache) return
  const note = (service: KubeObject): void => {
    const { spec } = service as Service
    for (const ip of ipsOf(spec)) ips.take(ip)
    for (const port of nodePortsOf(spec)) ports.take(port)
  }
  const forget = (service: KubeObject): void => {
    const { spec } = service as Service
    for (const ip of ipsOf(spec)) ips.release(ip)
    for (const port of nodePortsOf(spec)) ports.release(port)
  }
  const noteAll = (): void =>
    cache.visit('', '', (service) => {
      note(service)
      return true
    })
  noteAll()
  cache.addWatcher({
    namespace: '',
    indexValue: undefined,
    name: undefined,
    onEvent: ({ type, object, previous }) => {
      if (previous) forget(previous)
      if (type !== 'DELETED') note(object)
    },
    onReset: noteAll,
  })
}

function allocate(
  service: Service,
  old: Service | undefined,
  ips: ClusterIpAllocator,
  ports: NodePortAllocator,
  ledger: Ledger,
  need: Need,
): Service {
  // A Service without a spec is rejected later, by validation.
  const { spec = {} } = service as Partial<Service>
  if (!old && !needsPorts(spec)) return { ...service, spec: allocateIp(service, spec, undefined, ips, ledger) }
  const { allocatePorts, carriedOver } = need(serviceChanges)
  const sent = old ? carriedOver(spec, old.spec) : spec
  const withIp = allocateIp(service, sent, old?.spec, ips, ledger)
  return { ...service, spec: allocatePorts(service, withIp, old?.spec, ports, ledger) }
}

const serviceChanges = () => import('./service-changes.ts')

function allocateIp(
  service: Service,
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
  ips: ClusterIpAllocator,
  ledger: Ledger,
): ServiceSpec {
  const before = ipsOf(old)
  if (!needsIp(spec)) {
    for (const ip of before) ledger.release.push(() => ips.release(ip))
    return spec
  }
  const wrong = validateClusterIps(spec.clusterIPs?.length ? spec : { ...spec, clusterIPs: given(spec.clusterIP) })
  if (wrong.length > 0) rejectFields(service, wrong)
  checkFamilies(service, spec)
  const families = {
    ipFamilies: spec.ipFamilies?.length ? spec.ipFamilies : ['IPv4'],
    ipFamilyPolicy: spec.ipFamilyPolicy ?? 'SingleStack',
  }
  const wanted = spec.clusterIP || spec.clusterIPs?.[0] || ''
  if (wanted === 'None') return { ...spec, clusterIP: 'None', clusterIPs: ['None'], ...families }
  if (wanted !== '' && before.includes(wanted))
    return { ...spec, clusterIP: wanted, clusterIPs: spec.clusterIPs?.length ? spec.clusterIPs : [wanted], ...families }
  // The cluster IP is immutable. Leave it to validation to reject the change.
  if (wanted !== '' && before.length > 0)
    return { ...spec, clusterIPs: spec.clusterIPs?.length ? spec.clusterIPs : [wanted], ...families }
  const ip = wanted === '' ? takeAnyIp(service, ips) : takeIp(service, wanted, ips)
  ledger.undo.push(() => ips.release(ip))
  return { ...spec, clusterIP: ip, clusterIPs: [ip], ...families }
}

function given(address: string | undefined): readonly string[] {
  return address ? [address] : []
}

function takeAnyIp(service: Service, ips: ClusterIpAllocator): string {
  return ips.takeAny(keyOf(service)) ?? reject(internalErrorStatus('failed to allocate a serviceIP: range is full'))
}

function takeIp(service: Service, ip: string, ips: ClusterIpAllocator): string {
  const wrong = (reason: string) =>
    rejectFields(service, [invalid('spec.clusterIPs', [ip], `failed to allocate IP ${ip}: ${reason}`)])
  if (!/^\d+\.\d+\.\d+\.\d+$/.test(ip)) return ip
  if (!ips.has(ip)) wrong('the provided network does not match the current range')
  if (!ips.take(ip)) wrong('provided IP is already allocated')
  return ip
}

function checkFamilies(service: Service, { ipFamilies, ipFamilyPolicy }: ServiceSpec): void {
  const errors: FieldError[] = []
  if (ipFamilyPolicy === 'RequireDualStack')
    errors.push(
      invalid('spec.ipFamilyPolicy', ipFamilyPolicy, 'this cluster is not configured for dual-stack services'),
    )
  for (const [index, family] of (ipFamilies ?? []).entries())
    if (family === 'IPv6') errors.push(invalid(`spec.ipFamilies[${index}]`, family, 'not configured on this cluster'))
  if (errors.length > 0) rejectFields(service, errors)
}

export function ipsOf(spec: ServiceSpec | undefined): readonly string[] {
  if (!spec || !needsIp(spec)) return []
  return (spec.clusterIPs ?? (spec.clusterIP ? [spec.clusterIP] : [])).filter((ip) => ip !== 'None' && ip !== '')
}
