// Computes a node's rules per service port from Services and their EndpointSlices, structured like kube-proxy's iptables chains.
// Pure. Like pkg/proxy/serviceport.go, topology.go and iptables/proxier.go.

import type { Service, ServicePort } from '../core/types.ts'
import type { Endpoint, EndpointSlice } from './types.ts'

/** The node that the rules are for. */
export type OwnNode = { readonly name: string; readonly zone: string }

/** One port of a Service: its addresses and endpoints. */
export type ServicePortRule = {
  /** `default/web:http`, as in the comments of iptables rules. */
  readonly name: string
  readonly protocol: string
  readonly clusterIP: string
  readonly port: number
  /** 0: none. */
  readonly nodePort: number
  /** With the addresses of load balancers. */
  readonly externalIPs: readonly string[]
  readonly spec: Service['spec']
  /** The session affinity timeout; undefined without affinity. */
  readonly affinitySeconds: number | undefined
  /** The targets as of the rule's creation, computed lazily: every node receives every change, but most handle no requests. */
  targets(): Targets
}

type Targets = {
  /** What a `Cluster` traffic policy allows. */
  readonly cluster: readonly string[]
  /** The endpoints for the cluster IP. */
  readonly internal: readonly string[]
  /** The endpoints for the node port and external addresses. */
  readonly external: readonly string[]
  /** Whether there are endpoints, but none that a `Local` policy allows: traffic is dropped, not refused. */
  readonly internalDropped: boolean
  readonly externalDropped: boolean
}

/** The rules of one Service; none for a Service without cluster IP. */
export function serviceRules(
  service: Service,
  slices: readonly EndpointSlice[],
  node: OwnNode,
): readonly ServicePortRule[] {
  const { spec, metadata } = service
  if (!spec.clusterIP || spec.clusterIP === 'None' || spec.type === 'ExternalName') return []
  return (spec.ports ?? []).map((port) => {
    let targets: Targets | undefined
    return {
      name: `${metadata.namespace}/${metadata.name}${port.name ? `:${port.name}` : ''}`,
      protocol: port.protocol ?? 'TCP',
      clusterIP: spec.clusterIP ?? '',
      port: port.port,
      nodePort: spec.type === 'NodePort' || spec.type === 'LoadBalancer' ? (port.nodePort ?? 0) : 0,
      externalIPs: [...(spec.externalIPs ?? []), ...loadBalancerIPs(service)],
      spec,
      targets: () => (targets ??= targetsOf(service, endpointsOf(port, slices), node)),
      affinitySeconds: spec.sessionAffinityConfig?.clientIP?.timeoutSeconds,
    }
  })
}

function targetsOf({ spec }: Service, all: readonly Candidate[], node: OwnNode): Targets {
  const usable = usableEndpoints(all)
  const near = nearEndpoints(usable, node)
  const local = usableEndpoints(all.filter(({ endpoint }) => endpoint.nodeName === node.name))
  const internal = spec.internalTrafficPolicy === 'Local' ? local : near
  const external = spec.externalTrafficPolicy === 'Local' ? local : near
  return {
    cluster: near.map(({ address }) => address),
    internal: internal.map(({ address }) => address),
    external: external.map(({ address }) => address),
    internalDropped: usable.length > 0 && internal.length === 0,
    externalDropped: usable.length > 0 && external.length === 0,
  }
}

type Candidate = { readonly address: string; readonly endpoint: Endpoint }

/** The slices' endpoints for a port, in a stable order and each only once. */
function endpointsOf(port: ServicePort, slices: readonly EndpointSlice[]): Candidate[] {
  const found = new Map<string, Candidate>()
  for (const { addressType, endpoints, ports } of slices) {
    if (addressType !== 'IPv4') continue
    for (const target of ports ?? []) {
      if ((target.name ?? '') !== (port.name ?? '') || target.port === undefined) continue
      if ((target.protocol ?? 'TCP') !== (port.protocol ?? 'TCP')) continue
      for (const endpoint of endpoints ?? []) {
        const ip = endpoint.addresses[0]
        if (ip !== undefined) found.set(`${ip}:${target.port}`, { address: `${ip}:${target.port}`, endpoint })
      }
    }
  }
  return [...found.values()].sort((a, b) => (a.address < b.address ? -1 : a.address > b.address ? 1 : 0))
}

/** The ready ones; when there are none, those that still serve while they terminate. */
function usableEndpoints(all: readonly Candidate[]): readonly Candidate[] {
  const ready = all.filter(({ endpoint }) => endpoint.conditions?.ready !== false)
  if (ready.length > 0) return ready
  return all.filter(({ endpoint }) => endpoint.conditions?.serving === true && endpoint.conditions.terminating === true)
}

/** Keeps traffic on this node or in its zone when the hints of all endpoints allow for it. Like topologyModeFromHints. */
function nearEndpoints(usable: readonly Candidate[], { name, zone }: OwnNode): readonly Candidate[] {
  if (usable.every(({ endpoint }) => (endpoint.hints?.forNodes ?? []).length > 0)) {
    const same = usable.filter(({ endpoint }) => endpoint.hints?.forNodes?.some((hint) => hint.name === name))
    if (same.length > 0) return same
  }
  if (zone === '' || !usable.every(({ endpoint }) => (endpoint.hints?.forZones ?? []).length > 0)) return usable
  const same = usable.filter(({ endpoint }) => endpoint.hints?.forZones?.some((hint) => hint.name === zone))
  return same.length > 0 ? same : usable
}

function loadBalancerIPs({ status }: Service): string[] {
  const ingress = status?.loadBalancer?.ingress ?? []
  return ingress.filter(({ ipMode }) => ipMode !== 'Proxy').flatMap(({ ip }) => (ip ? [ip] : []))
}
