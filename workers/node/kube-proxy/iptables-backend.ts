// The iptables mode. Like pkg/proxy/iptables.
import { compileRule } from '../../simulation/net/iptables-rule.ts'
import { type Netfilter, splitRuleLine } from '../../simulation/net/netfilter.ts'
import type { NetworkStack } from '../../simulation/net/network-stack.ts'
import { comment, iptablesRules } from './iptables-rules.ts'
import type { Backend, ProxyConfig } from './rule-writer.ts'

const portals = `${comment('kubernetes service portals')} -j KUBE-SERVICES`
const isNew = '-m conntrack --ctstate NEW'
const marked = '--mark 0x4000/0x4000'
const tables = ['filter', 'mangle', 'nat']

/** What the ipvs mode needs as well. */
export function writeMasquerading(netfilter: Netfilter): void {
  netfilter.ensure('nat', [
    `-I PREROUTING ${portals}`,
    `-I OUTPUT ${portals}`,
    `-I POSTROUTING ${comment('kubernetes postrouting rules')} -j KUBE-POSTROUTING`,
    '-A KUBE-MARK-MASQ -j MARK --set-xmark 0x4000/0x4000',
    `-A KUBE-POSTROUTING -m mark ! ${marked} -j RETURN`,
    '-A KUBE-POSTROUTING -j MARK --set-xmark 0x4000/0x0',
    `-A KUBE-POSTROUTING ${comment('kubernetes service traffic requiring SNAT')} -j MASQUERADE --random-fully`,
  ])
  netfilter.ensure('filter', [
    `-I FORWARD ${comment('kubernetes forwarding rules')} -j KUBE-FORWARD`,
    `-A KUBE-FORWARD ${comment('kubernetes forwarding rules')} -m mark ${marked} -j ACCEPT`,
    `-A KUBE-FORWARD ${comment('kubernetes forwarding conntrack rule')} -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT`,
  ])
}

export function removeChains(netfilter: Netfilter): void {
  for (const table of tables) netfilter.purge(table, (text) => /(^|-j )KUBE-/.test(text))
}

export function iptablesBackend({ netfilter }: NetworkStack, config: ProxyConfig): Backend {
  return {
    setUp() {
      writeMasquerading(netfilter)
      for (const table of tables) netfilter.chain(table, 'KUBE-PROXY-CANARY')
      netfilter.ensure('nat', [
        '-N KUBE-NODEPORTS',
        `-A KUBE-SERVICES ${comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain')} -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS`,
      ])
      for (const [chain, about, ...hooks] of [
        ['EXTERNAL-SERVICES', 'externally-visible service portals', 'INPUT', 'FORWARD'],
        ['SERVICES', 'service portals', 'FORWARD', 'OUTPUT'],
        ['PROXY-FIREWALL', 'load balancer firewall', 'INPUT', 'FORWARD', 'OUTPUT'],
      ])
        netfilter.ensure('filter', [
          `-N KUBE-${chain}`,
          ...hooks.map((hook) => `-I ${hook} ${isNew} ${comment(`kubernetes ${about}`)} -j KUBE-${chain}`),
        ])
    },
    write(rule) {
      const written = Object.entries(iptablesRules(rule, { ...config, ...config.iptables })).flatMap(([table, lines]) =>
        lines.map((line) => {
          const [name, text] = splitRuleLine(line)
          const chain = netfilter.chain(table, name)
          return { chain, added: chain.add(compileRule(text), name === 'KUBE-SERVICES' ? 'start' : 'end') }
        }),
      )
      return () => {
        for (const { chain, added } of written) {
          if (/-\w{16}$/.test(chain.name)) netfilter.deleteChain(chain)
          else chain.remove(added)
        }
      }
    },
    tearDown: () => removeChains(netfilter),
    needsFullSync: () => !netfilter.table('mangle').has('KUBE-PROXY-CANARY'),
  }
}
