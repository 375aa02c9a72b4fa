// A port of a Service in the words of `iptables-save`: the way that a packet takes on a node, chain by chain. Rules that only
// mark packets for masquerading are left out. Like pkg/proxy/iptables/proxier.go.
import { base32 } from '../../apimachinery/base32.ts'
import type { Service } from '../../apis/core/types.ts'
import { sha256 } from '../../lib/hash.ts'
import type { ServicePortRule } from './rules.ts'

/** What the kernel's rules were made of. */
export type RulesOfService = { readonly service: Service | undefined; readonly rules: readonly ServicePortRule[] }

/** The probability as the kernel keeps it: in parts of 2^31. */
const probabilityScale = 2 ** 31

export function iptablesSave({ spec }: Service, rule: ServicePortRule): readonly string[] {
  const { name, clusterIP, port, nodePort, externalIPs } = rule
  const { internal, external, internalDropped, externalDropped } = rule.targets()
  const inner = `KUBE-${spec.internalTrafficPolicy === 'Local' ? 'SVL' : 'SVC'}-${chainHash(rule)}`
  const outer = `KUBE-${spec.externalTrafficPolicy === 'Local' ? 'SVL' : 'SVC'}-${chainHash(rule)}`
  const outside = `KUBE-EXT-${chainHash(rule)}`
  const lines = [entry(rule, 'KUBE-SERVICES', clusterIP, port, ' cluster IP', inner, internal, internalDropped)]
  const isOutside = nodePort > 0 || externalIPs.length > 0
  if (nodePort > 0) lines.push(entry(rule, 'KUBE-NODEPORTS', '', nodePort, '', outside, external, externalDropped))
  for (const ip of externalIPs) {
    const what = spec.externalIPs?.includes(ip) ? ' external IP' : ' loadbalancer IP'
    lines.push(entry(rule, 'KUBE-SERVICES', ip, port, what, outside, external, externalDropped))
  }
  if (isOutside && external.length > 0) lines.push(`-A ${outside} -j ${outer}`)
  lines.push(...choices(rule, inner, internal))
  if (isOutside && outer !== inner) lines.push(...choices(rule, outer, external))
  const protocol = rule.protocol.toLowerCase()
  for (const endpoint of new Set([...internal, ...(isOutside ? external : [])]))
    lines.push(
      `-A ${endpointChain(rule, endpoint)} -p ${protocol} -m comment --comment "${name}"${recent(rule, endpoint, '--set')} -m ${protocol} -j DNAT --to-destination ${endpoint}`,
    )
  return lines
}

/** From the address that a client knows to the chain that chooses an endpoint, or to the end. */
function entry(
  rule: ServicePortRule,
  chain: string,
  ip: string,
  port: number,
  what: string,
  target: string,
  endpoints: readonly string[],
  isDropped: boolean,
): string {
  const protocol = rule.protocol.toLowerCase()
  const [comment, jump] =
    endpoints.length > 0
      ? [what, target]
      : isDropped
        ? [' has no local endpoints', 'DROP']
        : [' has no endpoints', 'REJECT --reject-with icmp-port-unreachable']
  const destination = ip === '' ? '' : ` -d ${ip}/32`
  return `-A ${chain}${destination} -p ${protocol} -m comment --comment "${rule.name}${comment}" -m ${protocol} --dport ${port} -j ${jump}`
}

/** Clients that an endpoint knows go there; of the others each endpoint gets its share of what those before it have left. */
function choices(rule: ServicePortRule, chain: string, endpoints: readonly string[]): string[] {
  const jump = (endpoint: string, match: string) =>
    `-A ${chain} -m comment --comment "${rule.name} -> ${endpoint}"${match} -j ${endpointChain(rule, endpoint)}`
  const known = (rule.affinitySeconds ? endpoints : []).map((endpoint) =>
    jump(endpoint, recent(rule, endpoint, `--rcheck --seconds ${rule.affinitySeconds} --reap`)),
  )
  const drawn = endpoints.map((endpoint, i) => {
    const left = endpoints.length - i
    return jump(endpoint, left > 1 ? ` -m statistic --mode random --probability ${probability(left)}` : '')
  })
  return [...known, ...drawn]
}

function recent(rule: ServicePortRule, endpoint: string, action: string): string {
  if (!rule.affinitySeconds) return ''
  return ` -m recent ${action} --name ${endpointChain(rule, endpoint)} --mask 255.255.255.255 --rsource`
}

function probability(left: number): string {
  return (Math.round(Number((1 / left).toFixed(10)) * probabilityScale) / probabilityScale).toFixed(11)
}

function endpointChain(rule: ServicePortRule, endpoint: string): string {
  return `KUBE-SEP-${chainHash(rule, endpoint)}`
}

/** Like portProtoHash and servicePortEndpointChainName. */
function chainHash({ name, protocol }: ServicePortRule, endpoint = ''): string {
  return base32(sha256(name + protocol.toLowerCase() + endpoint))
    .slice(0, 16)
    .toUpperCase()
}
