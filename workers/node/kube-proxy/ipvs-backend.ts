// The ipvs mode: a virtual server for each Service address, and a fixed set of iptables rules that consult ipsets.
// Like pkg/proxy/ipvs.
import { Ipvs } from '../../os/net/ipvs.ts'
import type { NetworkStack } from '../../simulation/net/network-stack.ts'
import { removeChains, writeMasquerading } from './iptables-backend.ts'
import { comment } from './iptables-rules.ts'
import type { Backend, ProxyConfig } from './rule-writer.ts'

const device = 'kube-ipvs0'

export function ipvsBackend(stack: NetworkStack, config: ProxyConfig, scheduler: string): Backend {
  const { netfilter, sets, addresses } = stack
  /** Members are counted, because ports and Services can share an address. */
  const count = (set: string, member: string, change: number): number => {
    const members = sets.get(set) ?? new Map<string, number>()
    const total = (members.get(member) ?? 0) + change
    if (total > 0) sets.set(set, members.set(member, total))
    else members.delete(member)
    return total
  }
  return {
    setUp() {
      stack.addLink({ name: device, kind: 'dummy', isUp: false })
      writeMasquerading(netfilter)
      const inSet = (set: string, flags: string) => `-m set --match-set KUBE-${set} ${flags}`
      const isAll = config.iptables?.masqueradeAll
      const foreign = isAll ? '' : config.clusterCIDR ? `! -s ${config.clusterCIDR} ` : '-m addrtype --src-type LOCAL '
      netfilter.ensure('nat', [
        `-A KUBE-SERVICES ${comment('Kubernetes service lb portal')} ${inSet('LOAD-BALANCER', 'dst,dst')} -j KUBE-MARK-MASQ`,
        `-A KUBE-SERVICES ${foreign}${comment('Kubernetes service cluster ip + port for masquerade purpose')} ${inSet('CLUSTER-IP', 'dst,dst')} -j KUBE-MARK-MASQ`,
        '-A KUBE-SERVICES -m addrtype --dst-type LOCAL -j KUBE-NODE-PORT',
        ...['tcp', 'udp'].map(
          (name) =>
            `-A KUBE-NODE-PORT -p ${name} ${comment(`Kubernetes nodeport ${name.toUpperCase()} port for masquerade purpose`)} ${inSet(`NODE-PORT-${name.toUpperCase()}`, 'dst')} -j KUBE-MARK-MASQ`,
        ),
        `-I KUBE-POSTROUTING ${comment('Kubernetes endpoints dst ip:port, source ip for solving hairpin purpose')} ${inSet('LOOP-BACK', 'dst,dst,src')} -j MASQUERADE`,
      ])
      netfilter.ensure('filter', [
        `-I INPUT ${comment('kubernetes ipvs access filter')} -j KUBE-IPVS-FILTER`,
        ...['LOAD-BALANCER', 'LOAD-BALANCER-LOCAL', 'CLUSTER-IP'].map(
          (set) => `-A KUBE-IPVS-FILTER ${inSet(set, 'dst,dst')} -j RETURN`,
        ),
        `-A KUBE-IPVS-FILTER -m conntrack --ctstate NEW ${inSet('IPVS-IPS', 'dst')} -j REJECT --reject-with icmp-port-unreachable`,
      ])
    },
    write(rule) {
      const { protocol, clusterIP, port, nodePort, externalIPs, spec, affinitySeconds } = rule
      const { internal, external } = rule.targets()
      const { services } = Ipvs.of(stack)
      const isLocal = spec.externalTrafficPolicy === 'Local'
      const entry = (address: string) => address.replace(':', `,${protocol.toLowerCase()}:`)
      const virtual = new Map([
        [`${clusterIP}:${port}`, internal],
        ...externalIPs.map((ip) => [`${ip}:${port}`, external] as const),
        ...(nodePort > 0 ? [[`${stack.address}:${nodePort}`, external] as const] : []),
      ])
      const members = [
        ['KUBE-CLUSTER-IP', entry(`${clusterIP}:${port}`)],
        ...externalIPs.map((ip) => [`KUBE-LOAD-BALANCER${isLocal ? '-LOCAL' : ''}`, entry(`${ip}:${port}`)]),
        ...(nodePort > 0 ? [[`KUBE-NODE-PORT${isLocal ? '-LOCAL' : ''}-${protocol}`, `${nodePort}`]] : []),
        ...internal.map((endpoint) => ['KUBE-LOOP-BACK', `${entry(endpoint)},${endpoint.split(':')[0]}`]),
      ]
      const bound = [clusterIP, ...externalIPs].filter((ip) => (addresses.get(ip)?.dev ?? device) === device)
      for (const [address, endpoints] of virtual) {
        const servers = new Map(endpoints.map((endpoint) => [endpoint, 1]))
        services.set(`${protocol} ${address}`, { scheduler, persistentSeconds: affinitySeconds, servers, turn: 0 })
      }
      for (const [set = '', member = ''] of members) count(set, member, 1)
      for (const ip of bound) {
        count('KUBE-IPVS-IPS', ip, 1)
        stack.addAddress(`${ip}/32`, device)
      }
      return () => {
        for (const address of virtual.keys()) services.delete(`${protocol} ${address}`)
        for (const [set = '', member = ''] of members) count(set, member, -1)
        for (const ip of bound) if (count('KUBE-IPVS-IPS', ip, -1) <= 0) addresses.delete(ip)
      }
    },
    tearDown() {
      removeChains(netfilter)
      const { services } = Ipvs.of(stack)
      for (const key of services.keys()) {
        const [, ip = ''] = key.split(/[ :]/)
        if (ip === stack.address || addresses.get(ip)?.dev === device) services.delete(key)
      }
      for (const [ip, { dev }] of addresses) if (dev === device) addresses.delete(ip)
      for (const name of sets.keys()) if (name.startsWith('KUBE-')) sets.delete(name)
      stack.links.delete(device)
    },
    needsFullSync: () => true,
  }
}
