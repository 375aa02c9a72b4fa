// The nftables mode: one table, in which verdict maps lead from addresses to the chains of Services.
// Like pkg/proxy/nftables.
import { compileNftRule, deleteTable, parseChainBase, setsOf } from '../../os/net/nftables.ts'
import type { NetworkStack } from '../../simulation/net/network-stack.ts'
import { chainHash } from './iptables-rules.ts'
import type { Backend, ProxyConfig } from './rule-writer.ts'

const tableName = 'ip kube-proxy'
const byAddress = 'ip daddr . meta l4proto . th dport vmap'
const byNodePort = 'fib daddr type local ip daddr != 127.0.0.0/8 meta l4proto . th dport vmap'
const mark = 'jump mark-for-masquerade'
const checkServices = 'ct state new jump service-endpoints-check'

const maps = {
  'no-endpoint-services': 'ipv4_addr . inet_proto . inet_service : verdict',
  'no-endpoint-nodeports': 'inet_proto . inet_service : verdict',
  'service-ips': 'ipv4_addr . inet_proto . inet_service : verdict',
  'service-nodeports': 'inet_proto . inet_service : verdict',
}

/** Name, specification of a base chain, and rules. */
const chains: readonly (readonly [string, string, ...string[]])[] = [
  ['filter-input', 'filter hook input priority filter', 'ct state new jump nodeport-endpoints-check', checkServices],
  ['filter-forward', 'filter hook forward priority filter', checkServices],
  ['filter-output', 'filter hook output priority filter', checkServices],
  ['nat-prerouting', 'nat hook prerouting priority dstnat', 'jump services'],
  ['nat-output', 'nat hook output priority dstnat', 'jump services'],
  ['nat-postrouting', 'nat hook postrouting priority srcnat', 'jump masquerading'],
  ['nodeport-endpoints-check', '', `${byNodePort} @no-endpoint-nodeports`],
  ['service-endpoints-check', '', `${byAddress} @no-endpoint-services`],
  ['services', '', `${byAddress} @service-ips`, `${byNodePort} @service-nodeports`],
  [
    'masquerading',
    '',
    'meta mark & 0x00004000 == 0x00000000 return',
    'meta mark set meta mark ^ 0x00004000',
    'masquerade fully-random',
  ],
  ['mark-for-masquerade', '', 'meta mark set meta mark | 0x00004000'],
  ['reject-chain', '', 'reject'],
]

export function nftablesBackend({ netfilter }: NetworkStack, { clusterCIDR, nftables }: ProxyConfig): Backend {
  const addChain = (name: string, rules: readonly (string | false | undefined)[], base = '') => {
    const chain = netfilter.chain(tableName, name, base ? parseChainBase(`type ${base}`) : undefined)
    chain.flush()
    for (const rule of rules) if (rule) chain.add(compileNftRule(rule, chain.table))
    return chain
  }
  const setUp = (): void => {
    for (const [name, type] of Object.entries(maps))
      setsOf(netfilter.table(tableName)).set(name, { type, isMap: true, elements: new Map() })
    for (const [name, base, ...rules] of chains) addChain(name, rules, base)
  }
  return {
    setUp,
    write(rule) {
      const { name, spec, clusterIP, port, nodePort, externalIPs, affinitySeconds } = rule
      const { cluster, internal, external, internalDropped, externalDropped } = rule.targets()
      const protocol = rule.protocol.toLowerCase()
      const [service, portName = ''] = name.split(':')
      const id = (endpoint?: string) => `${chainHash(rule, endpoint).slice(0, 8)}-${service}/${protocol}/${portName}`
      const endpointId = (endpoint: string) => `${id(endpoint)}__${endpoint.replace(':', '/')}`
      const sets = setsOf(netfilter.table(tableName))
      const undo: (() => void)[] = []
      const chain = (chainName: string, ...rules: (string | false | undefined)[]): string => {
        const added = addChain(chainName, rules)
        undo.push(() => netfilter.deleteChain(added))
        return `goto ${chainName}`
      }
      const element = (map: keyof typeof maps, key: string, verdict: string): void => {
        sets.get(map)?.elements.set(key, verdict)
        undo.push(() => sets.get(map)?.elements.delete(key))
      }
      const balance = (kind: string, endpoints: readonly string[]): string => {
        const choices = endpoints.map((endpoint) => {
          const set = `affinity-${endpointId(endpoint)}`
          if (affinitySeconds) {
            sets.set(set, {
              type: `ipv4_addr; flags dynamic,timeout; timeout ${affinitySeconds}s`,
              isMap: false,
              elements: new Map(),
            })
            undo.push(() => sets.delete(set))
          }
          return chain(
            `endpoint-${endpointId(endpoint)}`,
            `ip saddr ${endpoint.split(':')[0]} ${mark}`,
            !!affinitySeconds && `update @${set} { ip saddr }`,
            `meta l4proto ${protocol} dnat to ${endpoint}`,
          )
        })
        const toClusterIp = `ip daddr ${clusterIP} ${protocol} dport ${port}`
        return chain(
          `${kind}-${id()}`,
          nftables?.masqueradeAll
            ? `${toClusterIp} ${mark}`
            : clusterCIDR && `${toClusterIp} ip saddr != ${clusterCIDR} ${mark}`,
          ...(affinitySeconds ? endpoints : []).map((one, i) => `ip saddr @affinity-${endpointId(one)} ${choices[i]}`),
          `numgen random mod ${choices.length} vmap { ${choices.map((choice, i) => `${i} : ${choice}`).join(', ')} }`,
        )
      }
      const rejection = (isDropped: boolean) => (isDropped ? 'drop' : 'goto reject-chain')

      const key = (ip: string) => `${ip} . ${protocol} . ${port}`
      if (internal.length === 0) element('no-endpoint-services', key(clusterIP), rejection(internalDropped))
      else
        element(
          'service-ips',
          key(clusterIP),
          balance(spec.internalTrafficPolicy === 'Local' ? 'local' : 'service', internal),
        )
      const outside = [...externalIPs.map(key), ...(nodePort > 0 ? [`${protocol} . ${nodePort}`] : [])]
      let toExternal = ''
      if (outside.length > 0 && cluster.length > 0) {
        const toCluster = balance('service', cluster)
        const fromNode = 'fib saddr type local'
        toExternal =
          spec.externalTrafficPolicy === 'Local'
            ? chain(
                `external-${id()}`,
                clusterCIDR && `ip saddr ${clusterCIDR} ${toCluster}`,
                `${fromNode} ${mark}`,
                `${fromNode} ${toCluster}`,
                external.length > 0 && balance('local', external),
              )
            : chain(`external-${id()}`, mark, toCluster)
      }
      for (const one of outside) {
        const isNodePort = one.startsWith(protocol)
        if (toExternal) element(isNodePort ? 'service-nodeports' : 'service-ips', one, toExternal)
        if (external.length === 0)
          element(isNodePort ? 'no-endpoint-nodeports' : 'no-endpoint-services', one, rejection(externalDropped))
      }
      return () => {
        for (const step of undo) step()
      }
    },
    tearDown: () => deleteTable(netfilter, tableName),
    needsFullSync: () => false,
  }
}
