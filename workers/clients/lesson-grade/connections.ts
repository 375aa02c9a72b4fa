// Evaluates the NetworkPolicies for a matrix of peers and ports. The peers include pods that do not exist yet, so that a check
// needs to create nothing.
import { type Labels, matchesSelector, parseSelector } from '../../apimachinery/label-selector.ts'
import type { Node, Pod } from '../../apis/core/types.ts'
import { policyDecisions } from '../../apis/networking/network-policy/evaluate.ts'
import type { NetworkPolicy, NetworkPolicyPeer } from '../../apis/networking/types.ts'
import { ipv4Range, isWithin, numberToIpv4 } from '../../lib/ip.ts'
import type { ApiObject } from './snapshot.ts'

export type Direction = 'Ingress' | 'Egress'

/** `isListed`: one of the rules covers it. */
export type Connection = { readonly text: string; readonly isAllowed: boolean; readonly isListed: boolean }

type Peer = { readonly text: string; readonly address: string; readonly pod?: Pod }
type Port = { readonly port: number; readonly protocol: string }
type Rule = { readonly hasPeer: (peer: Peer) => boolean; readonly ports: readonly string[] | undefined }

const privateRanges = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16']
/** Neither public nor a cluster's own, and often left out of an `ipBlock`. */
const specialRanges = ['0.0.0.0/8', '100.64.0.0/10', '127.0.0.0/8', '169.254.0.0/16', '224.0.0.0/3']
const publicAddresses = ['8.8.8.8', '93.184.215.14', '151.101.1.1']
const commonPorts = [53, 80, 443, 8080, 31_999]
const newNamespace = 'new-namespace'

/** `target` is `NAMESPACE/SELECTOR`, and each of `ruleTexts` is `PEER [PORTS]`. docs/authoring.md has the syntax. */
export function connectionsOf(
  direction: Direction,
  target: string,
  ruleTexts: readonly string[],
  objects: readonly ApiObject[],
): Connection[] {
  const ofKind = <T>(name: string): T[] => objects.filter(({ kind }) => kind === name) as T[]
  const rules = ruleTexts.map(parseRule)
  const policies = ofKind<NetworkPolicy>('NetworkPolicy')
  const nodes = ofKind<Node>('Node')
  const pods = ofKind<Pod>('Pod').filter(({ spec, metadata }) => !spec.hostNetwork && !metadata.deletionTimestamp)
  const namespaces = new Map(ofKind<ApiObject>('Namespace').map(({ metadata }) => [metadata.name, metadata.labels]))
  namespaces.set(newNamespace, { 'kubernetes.io/metadata.name': newNamespace })
  const podRange = ipv4Range(nodes.at(-1)?.spec?.podCIDR ?? '') ?? { base: 0x0af4_0000, size: 256 }
  const unusedAddress = (offset: number): string => numberToIpv4(podRange.base + podRange.size - 2 - offset)
  const existing = pods.map((pod) => podPeer(pod, pod.status?.podIP ?? unusedAddress(0)))
  const labelSets = [
    {},
    ...pods.map(({ metadata }) => metadata.labels ?? {}),
    ...selectedLabels(policies, existing, rules),
  ]
  const fresh = [...namespaces.keys()].flatMap((namespace) =>
    unique(labelSets).map((labels) => podPeer(newPod(namespace, labels), unusedAddress(0))),
  )
  const machines = nodes.flatMap(
    ({ status }) => status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? [],
  )
  const addresses = unique([...machines, ...publicAddresses, ...blockEdges(policies)])
  const peers = [...existing, ...fresh, ...addresses.map((address): Peer => ({ text: address, address }))]
  const ports = portsToTry(policies, pods, rules)
  return targetPods(target, existing).flatMap((pod) => {
    const address = unusedAddress(1)
    const others = peers.filter((peer) => peer.pod !== pod && peer.address !== pod.status?.hostIP)
    return others.flatMap((peer) => {
      const cluster = {
        podAt: (one: string) => (one === address ? pod : peer.pod),
        policiesIn: (namespace: string) => policies.filter(({ metadata }) => metadata.namespace === namespace),
        namespaceLabels: (name: string) => namespaces.get(name),
      }
      const [source, destination] = direction === 'Egress' ? [address, peer.address] : [peer.address, address]
      const listing = rules.filter(({ hasPeer }) => hasPeer(peer))
      return ports.map((port) => ({
        text: `${peer.text} ${formatPort(port)}`,
        isAllowed: policyDecisions({ source, destination, ...port }, cluster).every(
          (decision) => decision.direction !== direction || decision.isAllowed,
        ),
        isListed: listing.some((rule) => rule.ports?.includes(formatPort(port)) ?? true),
      }))
    })
  })
}

function parseRule(text: string): Rule {
  const [peer = '', ports, extra] = text.trim().split(/\s+/)
  if (extra || (ports && !/^\d+(\/UDP)?(,\d+(\/UDP)?)*$/.test(ports))) throw new Error(`"${text}" is not PEER [PORTS]`)
  return { hasPeer: parsePeer(peer), ports: ports?.split(',') }
}

function parsePeer(text: string): Rule['hasPeer'] {
  if (text === '*') return () => true
  if (text === 'public')
    return ({ address }) => ![...privateRanges, ...specialRanges].some((range) => isWithin(address, range))
  if (ipv4Range(text)) return ({ address }) => isWithin(address, text)
  const [, namespace, labels = ''] = /^([^/]+)\/(.*)$/.exec(text) ?? []
  const parsed = parseSelector(labels)
  if (!namespace || 'error' in parsed) throw new Error(`"${text}" is not NAMESPACE/SELECTOR, a CIDR, public or *`)
  return ({ pod }) =>
    pod !== undefined &&
    [pod.metadata.namespace, '*'].includes(namespace) &&
    matchesSelector(parsed.selector, pod.metadata.labels)
}

/** Without a pod, one with just the selector's labels stands for those to come. */
function targetPods(target: string, existing: readonly Peer[]): Pod[] {
  const pods = existing.filter(parsePeer(target)).flatMap(({ pod }) => pod ?? [])
  const labels = Object.fromEntries(
    [...target.matchAll(/[/,]([^,=!]+)=([^,]*)/g)].map(([, key, value]) => [key, value]),
  )
  return pods.length > 0 ? pods : [newPod(target.replace(/\/.*/, ''), labels)]
}

function newPod(namespace: string, labels: Labels): Pod {
  return { metadata: { name: '', namespace, labels }, spec: { containers: [] } } as unknown as Pod
}

function podPeer(pod: Pod, address: string): Peer {
  const { namespace, name, labels } = pod.metadata
  return { text: `${namespace}/${name || `(a new pod with the labels ${JSON.stringify(labels)})`}`, address, pod }
}

function policyPeers(policies: readonly NetworkPolicy[]): NetworkPolicyPeer[] {
  return policies.flatMap(({ spec }) => [
    ...(spec.ingress ?? []).flatMap(({ from }) => from ?? []),
    ...(spec.egress ?? []).flatMap(({ to }) => to ?? []),
  ])
}

/** Labels that a policy asks for. Those of a listed pod are just another way to name that pod. */
function selectedLabels(
  policies: readonly NetworkPolicy[],
  existing: readonly Peer[],
  rules: readonly Rule[],
): Labels[] {
  const listed = existing.filter((peer) => rules.some(({ hasPeer }) => hasPeer(peer)))
  return policyPeers(policies)
    .flatMap(({ podSelector }) =>
      (podSelector?.matchExpressions ?? [])
        .filter(({ operator }) => operator === 'In' || operator === 'Exists')
        .reduce<Labels[]>(
          (sets, { key, values }) =>
            sets.flatMap((set) => (values?.length ? values : ['any']).map((value) => ({ ...set, [key]: value }))),
          [podSelector?.matchLabels ?? {}],
        ),
    )
    .filter(
      (labels) =>
        !listed.some(({ pod }) =>
          Object.entries(labels).every(([key, value]) => pod?.metadata.labels?.[key] === value),
        ),
    )
}

/** The first and last address of each block. Addresses that no connection has, such as loopback, are left out. */
function blockEdges(policies: readonly NetworkPolicy[]): string[] {
  return policyPeers(policies)
    .flatMap(({ ipBlock }) => ipv4Range(ipBlock?.cidr ?? '') ?? [])
    .flatMap(({ base, size }) => [base, base + size - 1].map(numberToIpv4))
    .filter((address) => !specialRanges.some((range) => isWithin(address, range)))
}

export function portsToTry(policies: readonly NetworkPolicy[], pods: readonly Pod[], rules: readonly Rule[]): Port[] {
  const policyPorts = policies
    .flatMap(({ spec }) => [...(spec.ingress ?? []), ...(spec.egress ?? [])])
    .flatMap(({ ports }) => ports ?? [])
  const ofPolicies = policyPorts.flatMap(({ port, endPort }) =>
    typeof port === 'number' ? [port, port + 1, endPort ?? port] : [],
  )
  const ofPods = pods.flatMap(({ spec }) => spec.containers.flatMap(({ ports }) => ports ?? []))
  const ofRules = rules.flatMap(({ ports }) => ports ?? []).map((port) => Number.parseInt(port, 10))
  const numbers = unique([...commonPorts, ...ofPolicies, ...ofRules, ...ofPods.map((one) => one.containerPort)])
  const protocols = unique(['TCP', 'UDP', ...policyPorts.flatMap(({ protocol }) => protocol ?? [])])
  return numbers.flatMap((port) => protocols.map((protocol) => ({ port, protocol })))
}

function formatPort({ port, protocol }: Port): string {
  return protocol === 'TCP' ? String(port) : `${port}/${protocol}`
}

function unique<T>(values: readonly T[]): T[] {
  return [...new Map(values.map((value) => [JSON.stringify(value), value])).values()]
}
