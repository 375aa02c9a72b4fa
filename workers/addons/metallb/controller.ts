// MetalLB's controller: assigns addresses from the pools to Services of type LoadBalancer.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { keyOf } from '../../apimachinery/object.ts'
import type { Service } from '../../apis/core/types.ts'
import { services } from '../../apis/resources.ts'
import { EventRecorder } from '../../client-go/event-recorder.ts'
import { InformerFactory } from '../../client-go/informer-factory.ts'
import { agent } from '../../client-go/network-agent.ts'
import { reconcileLoop } from '../../client-go/reconcile-loop.ts'
import { numberToIpv4 } from '../../lib/ip.ts'
import { log, logError, metalLbResource, ownNamespace, type Pool, poolWith, problemOf, rangesOf } from './pools.ts'
import { serveProbes } from './probes.ts'
import { installWebhook } from './webhook.ts'

const poolAnnotation = 'metallb.io/ip-allocated-from-pool'

type Allocation = { readonly address: string; readonly pool: string }

const addressOf = ({ status }: Service): string | undefined => status?.loadBalancer?.ingress?.[0]?.ip

/** `users` has the Service of each address that is taken. Returns the reason if there is no address for it. */
function allocate(service: Service, pools: readonly Pool[], users: ReadonlyMap<string, string>): Allocation | string {
  const { annotations = {} } = service.metadata
  const annotated = (name: string) => annotations[`metallb.io/${name}`] ?? annotations[`metallb.universe.tf/${name}`]
  const [requested, poolName] = [annotated('loadBalancerIPs') ?? service.spec.loadBalancerIP, annotated('address-pool')]
  const allowed = pools.filter(({ metadata }) => (poolName ?? metadata.name) === metadata.name)
  if (poolName !== undefined && allowed.length === 0) return `unknown pool "${poolName}"`
  const wanted = requested || addressOf(service)
  const pool = wanted ? poolWith(allowed, wanted) : undefined
  const user = users.get(wanted ?? '') ?? keyOf(service)
  if (wanted && pool && user === keyOf(service)) return { address: wanted, pool: pool.metadata.name }
  if (requested)
    return pool
      ? notSupported(`address also in use by ${user}; sharing addresses`)
      : `["${requested}"] is not allowed in config`
  for (const one of allowed.filter(({ spec }) => poolName !== undefined || spec?.autoAssign !== false))
    for (const [first, last] of rangesOf(one))
      for (let number = first; number <= last; number++) {
        const address = numberToIpv4(number)
        if (!users.has(address) && !(one.spec?.avoidBuggyIPs && /\.(0|255)$/.test(address)))
          return { address, pool: one.metadata.name }
      }
  return 'no available IPs'
}

function withAllocation(service: Service, allocation: Allocation | undefined): Service {
  const { [poolAnnotation]: _, ...others } = service.metadata.annotations ?? {}
  const annotations = { ...others, ...(allocation && { [poolAnnotation]: allocation.pool }) }
  const loadBalancer = allocation ? { ingress: [{ ip: allocation.address }] } : {}
  return { ...service, metadata: { ...service.metadata, annotations }, status: { ...service.status, loadBalancer } }
}

export const controller = agent('controller', logError, async (host, client) => {
  const informers = new InformerFactory(host, client)
  const knownServices = informers.informer<Service>(services)
  const knownPools = informers.informer<Pool>(metalLbResource('ipaddresspools'), { namespace: ownNamespace(host) })
  const recorder = new EventRecorder(host, client, 'metallb-controller')
  await installWebhook(host, client, () => knownPools.list())
  informers.start()
  await informers.waitForSync()
  serveProbes(host)
  /** The cache may lag behind the controller's own writes. */
  const assigned = new Map<string, string>()
  const reported = new Set<string>()
  const isNew = (text: string): boolean => !reported.has(text) && Boolean(reported.add(text))
  const onError = ({ message }: Error) => logError(host, message)
  return reconcileLoop(host, { informers: [knownServices, knownPools], onError }, async () => {
    const pools = knownPools.list().filter((pool, i, all) => {
      const problem = problemOf(pool, all.slice(0, i))
      if (problem && isNew(problem)) logError(host, problem)
      return !problem
    })
    const balanced = knownServices.list().filter(({ spec }) => spec.type === 'LoadBalancer' && !spec.loadBalancerClass)
    const users = new Map(
      balanced.flatMap((service) => {
        const address = addressOf(service) ?? assigned.get(service.metadata.uid ?? '')
        return address ? [[address, keyOf(service)] as const] : []
      }),
    )
    for (const service of balanced) {
      const { uid = '' } = service.metadata
      const result = allocate(service, pools, users)
      const allocation = typeof result === 'string' ? undefined : result
      if (!allocation && isNew(`${uid} ${result}`))
        recorder.event(
          service,
          'Warning',
          'AllocationFailed',
          `Failed to allocate IP for "${keyOf(service)}": ${result}`,
        )
      if (allocation?.address === addressOf(service)) continue
      await client.updateStatus(services, withAllocation(service, allocation))
      assigned.delete(uid)
      if (!allocation) continue
      assigned.set(uid, allocation.address)
      users.set(allocation.address, keyOf(service))
      recorder.event(service, 'Normal', 'IPAllocated', `Assigned IP ["${allocation.address}"]`)
      log(host, 'info', { event: 'ipAllocated', ip: allocation.address, service: keyOf(service) })
    }
  })
})
