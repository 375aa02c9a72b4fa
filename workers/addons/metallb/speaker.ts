// MetalLB's speaker in layer 2 mode: for each address, one node answers ARP requests, and kube-proxy does the rest.
// Unlike memberlist's gossip, a speaker asks the nodes that rank before it whether they are alive.
import { fromLabelSelector, matchesSelector } from '../../apimachinery/label-selector.ts'
import type { LabelSelector } from '../../apimachinery/meta-types.ts'
import { type KubeObject, keyOf } from '../../apimachinery/object.ts'
import type { Node, Service } from '../../apis/core/types.ts'
import type { EndpointSlice } from '../../apis/discovery/types.ts'
import { endpointSlices, nodes, services } from '../../apis/resources.ts'
import { EventRecorder } from '../../client-go/event-recorder.ts'
import { InformerFactory } from '../../client-go/informer-factory.ts'
import { agent, internalAddress } from '../../client-go/network-agent.ts'
import { reconcileLoop } from '../../client-go/reconcile-loop.ts'
import { sha256 } from '../../lib/hash.ts'
import type { Udp } from '../../protocols/http.ts'
import { inRange, ipRange } from '../../simulation/net/ip-range.ts'
import { log, logError, metalLbResource, ownNamespace, type Pool, poolWith } from './pools.ts'
import { serveProbes } from './probes.ts'

const memberlistPort = 7946
const probeMs = 5000
const excluded = 'node.kubernetes.io/exclude-from-external-load-balancers'

type Advertisement = KubeObject & {
  readonly spec?: {
    readonly ipAddressPools?: readonly string[]
    readonly ipAddressPoolSelectors?: readonly LabelSelector[]
    readonly nodeSelectors?: readonly LabelSelector[]
  }
}

function selects(selectors: readonly LabelSelector[], { metadata }: KubeObject): boolean {
  return selectors.some((selector) => matchesSelector(fromLabelSelector(selector), metadata.labels))
}

function advertises({ spec }: Advertisement, pool: Pool, node: Node): boolean {
  const { ipAddressPools: names = [], ipAddressPoolSelectors: selectors = [], nodeSelectors = [] } = spec ?? {}
  const hasPool =
    names.length + selectors.length === 0 || names.includes(pool.metadata.name) || selects(selectors, pool)
  return hasPool && (nodeSelectors.length === 0 || selects(nodeSelectors, node))
}

export const speaker = agent('speaker', logError, async (host, client) => {
  const ownName = host.env['METALLB_NODE_NAME'] ?? host.machine.name
  const namespace = ownNamespace(host)
  const informers = new InformerFactory(host, client)
  const known = {
    services: informers.informer<Service>(services),
    nodes: informers.informer<Node>(nodes),
    slices: informers.informer<EndpointSlice>(endpointSlices, {
      indexers: {
        service: ({ metadata }) => [`${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`],
      },
    }),
    pools: informers.informer<Pool>(metalLbResource('ipaddresspools'), { namespace }),
    advertisements: informers.informer<Advertisement>(metalLbResource('l2advertisements'), { namespace }),
  }
  const recorder = new EventRecorder(host, client, 'metallb-speaker')
  informers.start()
  await informers.waitForSync()
  serveProbes(host)
  host.network.listen<Udp>('udp', memberlistPort, (exchange) => exchange.respond({ line: 'ack' }))
  const takesExcluded = host.args.includes('--ignore-exclude-lb')

  /** The nodes that may announce the address, in the order in which all speakers rank them. */
  const candidates = (service: Service, address: string): Node[] => {
    const pool = poolWith(known.pools.list(), address)
    const ready = known.slices
      .byIndex('service', keyOf(service))
      .flatMap(({ endpoints }) => endpoints?.filter(({ conditions }) => conditions?.ready !== false) ?? [])
    const rank = ({ metadata }: Node) => `${sha256(`${metadata.name}#${address}`)}`
    return known.nodes
      .list()
      .filter(({ metadata }) => takesExcluded || metadata.labels?.[excluded] === undefined)
      .filter(({ metadata }) =>
        ready.some(({ nodeName }) => service.spec.externalTrafficPolicy !== 'Local' || nodeName === metadata.name),
      )
      .filter((node) => pool && known.advertisements.list().some((one) => advertises(one, pool, node)))
      .sort((a, b) => (rank(a) < rank(b) ? -1 : 1))
  }

  let announced = new Set<string>()
  const onError = ({ message }: Error) => logError(host, message)
  return reconcileLoop(host, { informers: Object.values(known), periodMs: probeMs, onError }, async () => {
    const alive = new Map<Node, boolean>()
    const isFirst = async (ranked: readonly Node[]): Promise<boolean> => {
      const own = ranked.findIndex(({ metadata }) => metadata.name === ownName)
      for (const node of ranked.slice(0, Math.max(own, 0))) {
        const ask = () =>
          host.network.call<Udp>(
            'udp',
            `${internalAddress(node)}:${memberlistPort}`,
            { line: 'ping' },
            { timeoutMs: 1000 },
          )
        alive.set(node, alive.get(node) ?? (await ask().then(Boolean, () => false)))
        if (alive.get(node)) return false
      }
      return own >= 0
    }
    const wanted = new Set<string>()
    for (const service of known.services.list()) {
      const address = service.status?.loadBalancer?.ingress?.[0]?.ip
      if (!address || !(await isFirst(candidates(service, address)))) continue
      wanted.add(address)
      if (announced.has(address)) continue
      recorder.event(service, 'Normal', 'nodeAssigned', `announcing from node "${ownName}" with protocol "layer2"`)
      log(host, 'info', { event: 'serviceAnnounced', ips: address, protocol: 'layer2', service: keyOf(service) })
    }
    // Nobody sends ARP requests for an address outside the LAN's subnet, and the address of a machine stays its own.
    const canAnnounce = (address: string) =>
      inRange(address, ipRange(`${host.address}/24`)) &&
      host.kernel.machine.network.machineAt(address)?.spec.address !== address
    for (const address of [...new Set([...announced, ...wanted])].filter(canAnnounce))
      host.kernel.announce(address, wanted.has(address))
    announced = wanted
  })
})
