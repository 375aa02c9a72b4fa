// The iptables rules of one Service port, as iptables-save prints them. Like pkg/proxy/iptables/proxier.go.
import { base32 } from '../../apimachinery/base32.ts'
import type { ServicePortRule } from '../../apis/discovery/service-rules.ts'
import { sha256 } from '../../lib/hash.ts'

export type Masquerading = { readonly clusterCIDR?: string; readonly masqueradeAll?: boolean }

/** The kernel keeps a probability in parts of 2^31. */
const probabilityScale = 2 ** 31
const mark = '-j KUBE-MARK-MASQ'
const toLocal = ' -m addrtype --dst-type LOCAL'

export const comment = (text: string): string => `-m comment --comment "${text}"`

export function iptablesRules(
  rule: ServicePortRule,
  { clusterCIDR, masqueradeAll }: Masquerading = {},
): { readonly nat: readonly string[]; readonly filter: readonly string[] } {
  const { name, spec, clusterIP, port, nodePort, externalIPs, affinitySeconds } = rule
  const { cluster, internal, external, internalDropped, externalDropped } = rule.targets()
  const protocol = rule.protocol.toLowerCase()
  const hash = chainHash(rule)
  const [clusterChain, localChain, externalChain] = [`KUBE-SVC-${hash}`, `KUBE-SVL-${hash}`, `KUBE-EXT-${hash}`]
  const internalChain = spec.internalTrafficPolicy === 'Local' ? localChain : clusterChain
  const nat: string[] = []
  const filter: string[] = []
  const balanced = new Map<string, readonly string[]>()
  const match = (ip: string, dport: number, text: string, more = '') =>
    `${ip && `-d ${ip}/32 `}-p ${protocol} ${comment(name + text)}${more} -m ${protocol} --dport ${dport}`
  const reject = (chain: string, ip: string, dport: number, isDropped: boolean) =>
    filter.push(
      `-A ${chain} ${match(ip, dport, ` has no ${isDropped ? 'local ' : ''}endpoints`, ip ? '' : toLocal)} -j ${isDropped ? 'DROP' : 'REJECT --reject-with icmp-port-unreachable'}`,
    )

  if (internal.length > 0) {
    const toClusterIp = match(clusterIP, port, ' cluster IP')
    nat.push(`-A KUBE-SERVICES ${toClusterIp} -j ${internalChain}`)
    if (masqueradeAll || clusterCIDR)
      nat.push(`-A ${internalChain} ${masqueradeAll ? '' : `! -s ${clusterCIDR} `}${toClusterIp} ${mark}`)
    balanced.set(internalChain, internal)
  } else reject('KUBE-SERVICES', clusterIP, port, internalDropped)

  const outside = nodePort > 0 ? ['', ...externalIPs] : externalIPs
  for (const ip of outside) {
    const dport = ip ? port : nodePort
    const kind = ip && (spec.externalIPs?.includes(ip) ? ' external IP' : ' loadbalancer IP')
    const sources = kind === ' loadbalancer IP' ? (spec.loadBalancerSourceRanges ?? []) : []
    if (external.length === 0) reject('KUBE-EXTERNAL-SERVICES', ip, dport, externalDropped)
    if (cluster.length === 0) continue
    const firewall = sources.length > 0 && `KUBE-FW-${hash}`
    nat.push(`-A KUBE-${ip ? 'SERVICES' : 'NODEPORTS'} ${match(ip, dport, kind)} -j ${firewall || externalChain}`)
    for (const range of sources)
      nat.push(`-A ${firewall} -s ${range.trim()} ${comment(name + kind)} -j ${externalChain}`)
    if (firewall)
      filter.push(`-A KUBE-PROXY-FIREWALL ${match(ip, dport, ` traffic not accepted by ${firewall}`)} -j DROP`)
  }
  if (outside.length > 0 && cluster.length > 0) {
    const traffic = (kind: string) => comment(`${kind} traffic for ${name} external destinations`)
    const fromLocal = '-m addrtype --src-type LOCAL'
    const lines =
      spec.externalTrafficPolicy === 'Local'
        ? [
            clusterCIDR && `-s ${clusterCIDR} ${traffic('pod')} -j ${clusterChain}`,
            `${traffic('masquerade LOCAL')} ${fromLocal} ${mark}`,
            `${traffic('route LOCAL')} ${fromLocal} -j ${clusterChain}`,
            external.length > 0 && `-j ${localChain}`,
          ]
        : [`${traffic('masquerade')} ${mark}`, `-j ${clusterChain}`]
    for (const line of lines) if (line) nat.push(`-A ${externalChain} ${line}`)
    balanced.set(clusterChain, cluster)
    if (spec.externalTrafficPolicy === 'Local') balanced.set(localChain, external)
  }

  const chains = new Map([...balanced.values()].flat().map((one) => [one, `KUBE-SEP-${chainHash(rule, one)}`]))
  const recent = (endpoint: string, action: string) =>
    affinitySeconds ? ` -m recent ${action} --name ${chains.get(endpoint)} --mask 255.255.255.255 --rsource` : ''
  for (const [chain, endpoints] of balanced) {
    const jump = (endpoint: string, more: string) =>
      nat.push(`-A ${chain} ${comment(`${name} -> ${endpoint}`)}${more} -j ${chains.get(endpoint)}`)
    if (affinitySeconds)
      for (const one of endpoints) jump(one, recent(one, `--rcheck --seconds ${affinitySeconds} --reap`))
    // Each endpoint gets its share of what those before it have left: 1/3, 1/2, all.
    for (const [i, one] of endpoints.entries()) {
      const left = endpoints.length - i
      jump(one, left > 1 ? ` -m statistic --mode random --probability ${probability(left)}` : '')
    }
  }
  for (const [endpoint, chain] of chains)
    nat.push(
      `-A ${chain} -s ${endpoint.split(':')[0]}/32 ${comment(name)} ${mark}`,
      `-A ${chain} -p ${protocol} ${comment(name)}${recent(endpoint, '--set')} -m ${protocol} -j DNAT --to-destination ${endpoint}`,
    )
  return { nat, filter }
}

function probability(left: number): string {
  return (Math.round(Number((1 / left).toFixed(10)) * probabilityScale) / probabilityScale).toFixed(11)
}

/** Like portProtoHash and servicePortEndpointChainName. */
export function chainHash({ name, protocol }: ServicePortRule, endpoint = ''): string {
  return base32(sha256(name + protocol.toLowerCase() + endpoint))
    .slice(0, 16)
    .toUpperCase()
}
