// Makes each ServiceCIDR's addresses available, and delays its deletion while a Service depends on it.
// Like pkg/controller/servicecidrs, which upstream runs in the controller manager.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { Service } from '#workers/apis/core/types.ts'
import type { ServiceCIDR } from '#workers/apis/networking/types.ts'
import { ipv4Range, isWithin } from '#workers/lib/ip.ts'
import type { ClusterIpAllocator } from '../registry/allocators.ts'
import { ipsOf } from '../registry/service-allocation.ts'
import type { Server } from '../server.ts'
import type { WatchCache } from '../storage/watch-cache.ts'
import { withCondition } from './own-conditions.ts'
import { ownWrite } from './own-write.ts'

export const serviceCidrFinalizer = 'networking.k8s.io/service-cidr-finalizer'

const terminating = {
  type: 'Ready',
  status: 'False',
  reason: 'Terminating',
  message: 'There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR',
}
const everything = { namespace: '', name: undefined, indexValue: undefined }
const ignore = (): void => {}

export function keepServiceCidrs(server: Server, ips: ClusterIpAllocator): void {
  const registry = server.registry('networking.k8s.io', 'servicecidrs')
  const services = server.registry('', 'services')?.storage.cache
  if (!registry || !services) return
  const { kind, storage } = registry
  // A write that conflicts is followed by another event, and so by another attempt.
  const write = (range: KubeObject, subresource: '' | 'status', change: (old: KubeObject) => KubeObject): void => {
    if (change(range) === range || !kind.open) return
    server.parts.use(kind.open, () => {
      const request = { ...ownWrite(range.metadata.name, subresource), manager: 'service-cidr-controller' }
      registry.update(request, (subresource && kind.status?.strategy) || kind.strategy, change, ignore, ignore)
    })
  }
  const reconcile = (): void => {
    const ranges = objectsOf<ServiceCIDR>(storage.cache)
    const active = ranges.flatMap(({ metadata, spec }) => (metadata.deletionTimestamp ? [] : (spec.cidrs ?? [])))
    ips.extraRanges = active
      .flatMap((cidr) => ipv4Range(cidr) ?? [])
      .map(({ base, size }) => ({ first: base + 1, last: base + size - 2 }))
    const isNeeded = ({ spec: { cidrs = [] } }: ServiceCIDR): boolean =>
      objectsOf<Service>(services)
        .flatMap(({ spec }) => ipsOf(spec))
        .some((ip) => cidrs.some((cidr) => isWithin(ip, cidr)) && !active.some((cidr) => isWithin(ip, cidr)))
    for (const range of ranges)
      if (!range.metadata.deletionTimestamp) write(range, '', (old) => withFinalizer(old, true))
      else if (isNeeded(range)) write(range, 'status', (old) => withCondition(server, old, terminating))
      else write(range, '', (old) => withFinalizer(old, false))
  }
  storage.cache.addWatcher({ ...everything, onEvent: reconcile, onReset: reconcile })
  services.addWatcher({ ...everything, onEvent: ({ type }) => type !== 'ADDED' && reconcile(), onReset: reconcile })
  reconcile()
}

function objectsOf<T extends KubeObject>(cache: WatchCache): T[] {
  const objects: T[] = []
  cache.visit('', '', (object) => objects.push(object as T) > 0)
  return objects
}

function withFinalizer(range: KubeObject, isWanted: boolean): KubeObject {
  const { finalizers = [] } = range.metadata
  if (finalizers.includes(serviceCidrFinalizer) === isWanted) return range
  const others = finalizers.filter((one) => one !== serviceCidrFinalizer)
  return {
    ...range,
    metadata: { ...range.metadata, finalizers: isWanted ? [...others, serviceCidrFinalizer] : others },
  }
}
