// What a checkpoint holds of a machine's network. Daemons write their own links, routes and rules again when they start,
// so a machine is saved only if a user has changed something or the daemons cannot reach an API server, and without what
// kube-proxy and pods own.
import { Ipvs } from '../../os/net/ipvs.ts'
import { compileNftRule } from '../../os/net/nftables.ts'
import type { Machine } from '../../simulation/machine.ts'
import { compileRule } from '../../simulation/net/iptables-rule.ts'
import type { ChainBase } from '../../simulation/net/netfilter.ts'
import type { Link, Route } from '../../simulation/net/network-stack.ts'

export type NetworkState = {
  readonly links: readonly Link[]
  readonly addresses: readonly { readonly cidr: string; readonly dev: string }[]
  readonly routes: readonly Route[]
  readonly chains: readonly {
    readonly table: string
    readonly name: string
    readonly base?: ChainBase | undefined
    readonly rules: readonly string[]
  }[]
  readonly virtualServers: readonly {
    readonly key: string
    readonly scheduler: string
    readonly persistentSeconds?: number | undefined
    readonly servers: readonly (readonly [string, number])[]
  }[]
}

const ofKubeProxy = /(^|-j )KUBE-|^ip kube-proxy$|^kube-ipvs0$/

export function captureNetwork({ stack }: Machine, isOffline: boolean): NetworkState | undefined {
  if (!stack.isEdited && !isOffline) return undefined
  const isKept = (device: string) => stack.links.has(device) && !ofKubeProxy.test(device)
  const services = stack.ipvs instanceof Ipvs ? [...stack.ipvs.services] : []
  return {
    links: [...stack.links.values()].filter(({ name }) => isKept(name)).map((link) => ({ ...link })),
    addresses: [...stack.addresses.values()].filter(({ dev }) => isKept(dev)),
    routes: stack.routes.filter(({ dev }) => dev === '' || isKept(dev)),
    chains: [...stack.netfilter.tables].flatMap(([table, chains]) =>
      [...chains.values()]
        .filter(({ name }) => !ofKubeProxy.test(table) && !ofKubeProxy.test(name))
        .map(({ name, base, rules }) => ({
          table,
          name,
          base: base && { ...base },
          rules: rules.map(({ text }) => text).filter((text) => !ofKubeProxy.test(text)),
        })),
    ),
    virtualServers: services
      .filter(([key]) => !stack.links.has('kube-ipvs0') || isOwnServer(key, stack))
      .map(([key, { scheduler, persistentSeconds, servers }]) => ({
        key,
        scheduler,
        persistentSeconds,
        servers: [...servers],
      })),
  }
}

function isOwnServer(key: string, { address, addresses }: Machine['stack']): boolean {
  const [, ip = ''] = key.split(/[ :]/)
  return ip !== address && addresses.get(ip)?.dev !== 'kube-ipvs0'
}

export function restoreNetwork(
  machine: Machine,
  { links, addresses, routes, chains, virtualServers }: NetworkState,
): void {
  const { stack } = machine
  stack.isEdited = true
  for (const link of links) stack.links.set(link.name, { ...link })
  for (const { cidr, dev } of addresses) {
    const [ip = ''] = cidr.split('/')
    stack.addAddress(cidr, dev)
    if (dev === machine.stack.device && !machine.network.machineAt(ip)) machine.announce(ip, true)
  }
  stack.removeRoutes(() => true)
  for (const route of routes) stack.addRoute(route)
  for (const { table, name, base, rules } of chains) {
    const chain = stack.netfilter.chain(table, name, base && { ...base })
    if (chain.base && base) chain.base.policy = base.policy
    for (const text of rules) chain.add(table.includes(' ') ? compileNftRule(text, chain.table) : compileRule(text))
  }
  for (const { key, scheduler, persistentSeconds, servers } of virtualServers)
    Ipvs.of(stack).services.set(key, { scheduler, persistentSeconds, servers: new Map(servers), turn: 0 })
}
