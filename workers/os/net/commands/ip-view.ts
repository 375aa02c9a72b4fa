// The links and routes of a network namespace, and how ip and route print them.
import type { Options } from '#workers/lib/flags/getopt.ts'
import type { Host } from '#workers/simulation/host.ts'
import { ipRange, ipText, subnetOf } from '#workers/simulation/net/ip-range.ts'
import type { Link, NetworkStack, Route } from '#workers/simulation/net/network-stack.ts'
import { macAddress } from '../../kernel/sysfs.ts'

export type ShownLink = Link & {
  readonly index: number
  readonly cidrs: readonly string[]
  /** The index of a veth's other end. */
  readonly peer?: number
}

export type NetworkView = { readonly links: readonly ShownLink[]; readonly routes: readonly Route[] }

const calicoGateway = '169.254.1.1'

/** A link gets its index when it is first listed. */
const indexes = new WeakMap<Link | NetworkStack, number>()

function machineLinks(stack: NetworkStack): ShownLink[] {
  const links = [...stack.links.values(), ...[...stack.pods.values()].filter(({ kind }) => kind === 'veth')].map(
    (link) => {
      const index = indexes.get(link) ?? (indexes.get(stack) ?? 0) + 1
      if (!indexes.has(link)) indexes.set(link, index).set(stack, index)
      const cidrs = [...stack.addresses.values()].flatMap(({ cidr, dev }) => (dev === link.name ? cidr : []))
      return { ...link, index, cidrs, ...(link.kind === 'veth' && { peer: 2 }) }
    },
  )
  return links.sort((a, b) => a.index - b.index)
}

export function viewOf({ address, kernel: { stack } }: Host): NetworkView {
  stack.netfilter.deferred?.writeAll()
  const links = machineLinks(stack)
  if (address === stack.address) {
    const routes = stack.routes.filter(({ dev }) => stack.links.get(dev)?.isUp !== false)
    return { links, routes: routes.toSorted((a, b) => a.base - b.base) }
  }
  const loopback = links.slice(0, 1)
  const veth = links.find(({ name, kind }) => kind === 'veth' && name === stack.pods.get(address)?.name)
  if (!veth) return { links: loopback, routes: [] }
  const [gateway = calicoGateway, prefix = '32'] =
    links.find(({ name }) => name === veth.master)?.cidrs[0]?.split('/') ?? []
  const cidr = `${address}/${prefix}`
  return {
    links: [...loopback, { name: 'eth0', kind: 'veth', isUp: veth.isUp, index: 2, cidrs: [cidr], peer: veth.index }],
    routes: [
      { to: '0.0.0.0/0', via: gateway, dev: 'eth0' },
      veth.master
        ? { to: subnetOf(cidr), dev: 'eth0', attributes: `proto kernel scope link src ${address}` }
        : { to: `${gateway}/32`, dev: 'eth0', attributes: 'scope link' },
    ],
  }
}

export function describeRoute({ to, via, dev, attributes }: Route): string {
  const destination = to === '0.0.0.0/0' ? 'default' : to.replace(/\/32$/, '')
  return `${[!dev && 'blackhole', destination, via && `via ${via}`, dev && `dev ${dev}`, attributes].filter(Boolean).join(' ')} `
}

const mtus: Partial<Record<Link['kind'], number>> = { loopback: 65_536, vxlan: 1450, ipip: 1480 }

export const mtuOf = ({ kind }: Link): number => mtus[kind] ?? 1500

export function macOf({ kind, cidrs, index }: ShownLink): string {
  if (kind === 'loopback') return '00:00:00:00:00:00'
  return kind === 'ipip' ? '0.0.0.0' : macAddress(cidrs[0]?.split('/')[0] ?? `0.0.${index >> 8}.${index & 255}`)
}

export const netmaskOf = (cidr: string): string => ipText(2 ** 32 - 2 ** (32 - ipRange(cidr).prefix))

/** Undefined for a network that is too small to have one. */
export function broadcastOf(cidr: string): string | undefined {
  const { base, prefix } = ipRange(cidr)
  return prefix < 31 ? ipText(base + 2 ** (32 - prefix) - 1) : undefined
}

/** The routing table as `route` prints it, or with the other counters of `netstat -r`. */
export function routeTable({ routes }: NetworkView, style: 'route' | 'netstat', isNumeric: boolean): string[] {
  const [titles, zeros] =
    style === 'route' ? ['Metric Ref    Use', '0      0        0'] : ['  MSS Window  irtt', '    0 0          0']
  const line = (addresses: readonly string[], flags: string, rest: string): string =>
    `${addresses.map((one) => one.padEnd(16)).join('')}${flags.padEnd(6)}${rest}`
  return [
    'Kernel IP routing table',
    line(['Destination', 'Gateway', 'Genmask'], 'Flags', `${titles} Iface`),
    ...routes.map(({ to, via, dev }) =>
      line(
        [to === '0.0.0.0/0' && !isNumeric ? 'default' : to.replace(/\/.*/, ''), via ?? '0.0.0.0', netmaskOf(to)],
        `U${via ? 'G' : ''}${to.endsWith('/32') ? 'H' : ''}`,
        `${zeros} ${dev || '*'}`,
      ),
    ),
  ]
}

export function describeLink(options: Options, link: ShownLink, withAddresses: boolean): string[] {
  const { index, kind, isUp, master, cidrs, peer, port } = link
  const isIpv4Only = withAddresses && options.has('4', 'f', 'o')
  if (isIpv4Only && cidrs.length === 0) return []
  const name = link.name + (peer ? `@if${peer}` : kind === 'ipip' ? '@NONE' : '')
  const abilities =
    kind === 'loopback'
      ? 'LOOPBACK'
      : kind === 'ipip'
        ? 'NOARP'
        : kind === 'dummy'
          ? 'BROADCAST,NOARP'
          : 'BROADCAST,MULTICAST'
  const flags = `<${abilities}${isUp ? ',UP,LOWER_UP' : ''}>`
  const state = !isUp ? 'DOWN' : /ether|bridge|veth/.test(kind) ? 'UP' : 'UNKNOWN'
  const mac = macOf(link)
  if (options.has('brief'))
    return [`${name.padEnd(16)} ${state.padEnd(14)} ${withAddresses ? cidrs.join(' ') : `${mac} ${flags}`} `]
  const head = `${index}: ${name}: ${flags} mtu ${mtuOf(link)} qdisc ${kind === 'ether' ? 'fq_codel' : isUp ? 'noqueue' : 'noop'} ${master ? `master ${master} ` : ''}state ${state} ${withAddresses ? '' : 'mode DEFAULT '}group default qlen 1000`
  const hardware = [
    kind === 'loopback' || kind === 'ipip'
      ? `    link/${kind} ${mac} brd ${mac}`
      : `    link/ether ${mac} brd ff:ff:ff:ff:ff:ff`,
    ...(options.has('d') && kind !== 'ether' && kind !== 'loopback'
      ? [`    ${kind}${port ? ` dev eth0 dstport ${port}` : ''}`]
      : []),
  ]
  if (!withAddresses) return [[head, ...hardware].join(options.has('o') ? '\\' : '\n')]
  const addresses = cidrs.map((cidr) => {
    const broadcast = broadcastOf(cidr)
    return [
      `    inet ${cidr} ${kind === 'loopback' ? 'scope host' : `${broadcast ? `brd ${broadcast} ` : ''}scope global`} ${link.name}`,
      '       valid_lft forever preferred_lft forever',
    ]
  })
  if (options.has('o')) return addresses.map((lines) => `${index}: ${link.name}${lines.join('\\')}`)
  return [head, ...(isIpv4Only ? [] : hardware), ...addresses.flat()]
}
