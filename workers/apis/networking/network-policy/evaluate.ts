// Decides whether NetworkPolicies allow a connection.
import { fromLabelSelector, type Labels, matchesSelector } from '#workers/apimachinery/label-selector.ts'
import { containsIp, parseCidr } from '#workers/lib/ip.ts'
import type { Pod } from '../../core/types.ts'
import type { IPBlock, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from '../types.ts'

/** The first packet of a connection, after Service address translation, because policies apply to pods. */
export type Packet = {
  readonly source: string
  readonly destination: string
  readonly port: number
  readonly protocol: string
}

export type Cluster = {
  /** The pod that owns this address. Pods on the host network own none. */
  podAt(address: string): Pod | undefined
  policiesIn(namespace: string): readonly NetworkPolicy[]
  namespaceLabels(name: string): Labels | undefined
}

/** `policies` has the first policy that allows the packet, or else all that isolate the pod in that direction. */
export type Decision = {
  readonly direction: Direction
  readonly pod: Pod
  readonly isAllowed: boolean
  readonly policies: readonly NetworkPolicy[]
}

type Direction = 'Egress' | 'Ingress'
/** The other end, as seen from the pod that policies select. */
type Peer = { readonly address: string; readonly pod: Pod | undefined }

/** One decision for each end that a policy selects. The packet may pass unless one of them denies it. */
export function policyDecisions(packet: Packet, cluster: Cluster): Decision[] {
  const { source, destination } = packet
  // A pod can always reach itself.
  if (source === destination) return []
  const from = { address: source, pod: cluster.podAt(source) }
  const to = { address: destination, pod: cluster.podAt(destination) }
  return [
    decide('Egress', from.pod, to, to.pod, packet, cluster) ?? [],
    decide('Ingress', to.pod, from, to.pod, packet, cluster) ?? [],
  ].flat()
}

function decide(
  direction: Direction,
  pod: Pod | undefined,
  peer: Peer,
  server: Pod | undefined,
  packet: Packet,
  cluster: Cluster,
): Decision | undefined {
  // Traffic between a pod and its node is always allowed, so that the kubelet can probe it.
  if (pod === undefined || peer.address === pod.status?.hostIP) return undefined
  const policies = cluster
    .policiesIn(pod.metadata.namespace ?? '')
    .filter(({ spec }) => spec.policyTypes?.includes(direction) && selects(spec.podSelector ?? {}, pod.metadata.labels))
  const allowing = policies.find((policy) =>
    rulesOf(policy, direction).some(
      ({ peers, ports }) =>
        (!ports?.length || ports.some((port) => isPort(port, packet, server))) &&
        (!peers?.length || peers.some((one) => isPeer(one, peer, policy, cluster))),
    ),
  )
  if (policies.length === 0) return undefined
  return { direction, pod, isAllowed: allowing !== undefined, policies: allowing ? [allowing] : policies }
}

type Rule = {
  readonly peers: readonly NetworkPolicyPeer[] | undefined
  readonly ports: readonly NetworkPolicyPort[] | undefined
}

function rulesOf({ spec }: NetworkPolicy, direction: Direction): readonly Rule[] {
  if (direction === 'Ingress') return (spec.ingress ?? []).map(({ from, ports }) => ({ peers: from, ports }))
  return (spec.egress ?? []).map(({ to, ports }) => ({ peers: to, ports }))
}

function isPort(
  { port, endPort, protocol = 'TCP' }: NetworkPolicyPort,
  packet: Packet,
  server: Pod | undefined,
): boolean {
  if (protocol !== packet.protocol) return false
  if (port === undefined) return true
  if (typeof port === 'number') return packet.port >= port && packet.port <= (endPort ?? port)
  const named = server?.spec.containers.flatMap(({ ports = [] }) => ports) ?? []
  return named.some(
    (one) => one.name === port && one.containerPort === packet.port && (one.protocol ?? 'TCP') === packet.protocol,
  )
}

/** Selectors match only pods with their own address. Other peers match only by ipBlock. */
function isPeer(
  { ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer,
  { address, pod }: Peer,
  policy: NetworkPolicy,
  cluster: Cluster,
): boolean {
  if (ipBlock) return isInBlock(address, ipBlock)
  if (pod === undefined) return false
  const { labels, namespace = '' } = pod.metadata
  if (podSelector && !selects(podSelector, labels)) return false
  return namespaceSelector
    ? selects(namespaceSelector, cluster.namespaceLabels(namespace))
    : namespace === policy.metadata.namespace
}

function selects(selector: NonNullable<NetworkPolicyPeer['podSelector']>, labels: Labels | undefined): boolean {
  return matchesSelector(fromLabelSelector(selector), labels)
}

function isInBlock(address: string, { cidr, except = [] }: IPBlock): boolean {
  return isInRange(address, cidr) && !except.some((range) => isInRange(address, range))
}

function isInRange(address: string, range: string): boolean {
  const [outer, inner] = [parseCidr(range), parseCidr(`${address}/32`)]
  return outer !== undefined && inner !== undefined && containsIp(outer, inner)
}
