// Maintains an IPAddress object for the cluster IP of every Service. Like pkg/registry/core/service/ipallocator and its
// repair controller. Unlike Kubernetes, where creating the IPAddress allocates the address, here it is created just
// after its Service.
import { type KubeObject, keyOf } from '#workers/apimachinery/object.ts'
import type { Service } from '#workers/apis/core/types.ts'
import type { IPAddress } from '#workers/apis/networking/types.ts'
import { ownWrite } from '../bootstrap/own-write.ts'
import type { Server } from '../server.ts'
import type { WatchCache } from '../storage/watch-cache.ts'
import { deleteObject } from './deletion.ts'
import type { Registry } from './registry.ts'
import { ipsOf } from './service-allocation.ts'

const managedBy = 'ipaddress.kubernetes.io/managed-by'
const labels = { 'ipaddress.kubernetes.io/ip-family': 'IPv4', [managedBy]: 'ipallocator.k8s.io' }
/** Like RepairServicesInterval. */
const repairMs = 180_000

export function keepIpAddresses(server: Server): void {
  const registry = server.registry('networking.k8s.io', 'ipaddresses')
  const services = server.registry('', 'services')?.storage.cache
  if (registry?.kind.open && services) server.parts.use(registry.kind.open, () => follow(server, registry, services))
}

function follow({ host: { clock } }: Server, registry: Registry, services: WatchCache): void {
  const holders = new Map<string, KubeObject>()
  const writing = new Set<string>()
  const reconcile = (ip: string): void => {
    if (writing.has(ip)) return
    const service = holders.get(ip)
    const address = registry.storage.peek(ip) as IPAddress | undefined
    if (address ? !isStale(address, service) : !service) return
    writing.add(ip)
    // A failure, such as losing a race with another API server, is left to the next repair.
    const failed = () => writing.delete(ip)
    const done = () => {
      writing.delete(ip)
      if (address || holders.get(ip) !== service) reconcile(ip)
    }
    if (address) deleteObject(registry, ownWrite(ip), {}, clock.unixMs(), done, failed)
    else if (service) registry.create(ownWrite(ip), addressFor(ip, service), done, failed)
  }
  const repair = (): void => {
    holders.clear()
    services.visit('', '', (service) => {
      for (const ip of heldBy(service)) holders.set(ip, service)
      return true
    })
    const ips = [...holders.keys()]
    registry.storage.cache.visit('', '', ({ metadata }) => ips.push(metadata.name) > 0)
    for (const ip of ips) reconcile(ip)
  }
  services.addWatcher({
    namespace: '',
    name: undefined,
    indexValue: undefined,
    onEvent: ({ type, object, previous }) => {
      for (const ip of heldBy(previous)) holders.delete(ip)
      if (type !== 'DELETED') for (const ip of heldBy(object)) holders.set(ip, object)
      for (const ip of [...heldBy(previous), ...heldBy(object)]) reconcile(ip)
    },
    onReset: repair,
  })
  repair()
  clock.every(repairMs, repair)
}

function heldBy(service: KubeObject | undefined): readonly string[] {
  return ipsOf((service as Service | undefined)?.spec)
}

/** IPAddresses with another manager are never stale. */
function isStale({ metadata, spec: { parentRef } }: IPAddress, service: KubeObject | undefined): boolean {
  if (metadata.labels?.[managedBy] !== labels[managedBy] || metadata.deletionTimestamp) return false
  return !service || keyOf(service) !== `${parentRef?.namespace}/${parentRef?.name}`
}

function addressFor(ip: string, { metadata: { namespace, name } }: KubeObject): IPAddress {
  const parentRef = { resource: 'services', namespace, name }
  return { apiVersion: 'networking.k8s.io/v1', kind: 'IPAddress', metadata: { name: ip, labels }, spec: { parentRef } }
}
