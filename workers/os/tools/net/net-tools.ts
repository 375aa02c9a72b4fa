// ifconfig, route and arp, in the formats of net-tools and BusyBox. They only show; `ip` makes changes. Traffic is not
// counted per interface, so ifconfig prints no RX and TX lines.
import { type Commands, Failure, unsupported } from '../../admin/command.ts'
import { broadcastOf, macOf, mtuOf, netmaskOf, routeTable, type ShownLink, viewOf } from '../../net/commands/ip-view.ts'
import { tool } from '../context.ts'

const flagBits = { UP: 1, BROADCAST: 2, LOOPBACK: 8, RUNNING: 64, NOARP: 128, MULTICAST: 4096 }

function flagsOf({ kind, isUp }: ShownLink): (readonly [name: string, bit: number])[] {
  const hasBroadcast = kind !== 'loopback' && kind !== 'ipip'
  const isSet: Readonly<Record<string, boolean>> = {
    UP: isUp,
    BROADCAST: hasBroadcast,
    LOOPBACK: kind === 'loopback',
    RUNNING: isUp,
    NOARP: kind === 'ipip' || kind === 'dummy',
    MULTICAST: hasBroadcast && kind !== 'dummy',
  }
  return Object.entries(flagBits).filter(([name]) => isSet[name])
}

function describe(link: ShownLink, isBusybox: boolean): string {
  const { name, kind, cidrs } = link
  const flags = flagsOf(link)
  const names = flags.map(([flag]) => flag)
  const isEthernet = names.includes('BROADCAST')
  const medium = isEthernet ? 'Ethernet' : kind === 'ipip' ? 'IPIP Tunnel' : 'Local Loopback'
  const addresses = cidrs.slice(0, 1).map((cidr) => {
    const [ip, mask] = [cidr.split('/')[0], netmaskOf(cidr)]
    const broadcast = broadcastOf(cidr) ?? '0.0.0.0'
    return isBusybox
      ? `inet addr:${ip}${isEthernet ? `  Bcast:${broadcast}` : ''}  Mask:${mask}`
      : `inet ${ip}  netmask ${mask}${isEthernet ? `  broadcast ${broadcast}` : ''}`
  })
  if (isBusybox)
    return [
      `${name.padEnd(9)} Link encap:${medium}${isEthernet ? `  HWaddr ${macOf(link).toUpperCase()}` : ''}`,
      ...addresses,
      `${names.join(' ')}  MTU:${mtuOf(link)}  Metric:1`,
    ].join(`\n${' '.repeat(10)}`)
  return [
    `${name}: flags=${flags.reduce((sum, [, bit]) => sum + bit, 0)}<${names.join(',')}>  mtu ${mtuOf(link)}`,
    ...addresses,
    `${isEthernet ? `ether ${macOf(link)}` : kind === 'ipip' ? 'tunnel ' : 'loop'}  txqueuelen 1000  (${medium})`,
  ].join(`\n${' '.repeat(8)}`)
}

const readOnly = (name: string, what: string, instead: string): Failure =>
  new Failure(`${unsupported(name, what).message} Use '${instead}'.`)

const ifconfig = tool({ usage: '[INTERFACE]', flags: 'a', unsupported: 's', stopAtOperand: true }, (io) => {
  const [name, change] = io.operands
  if (change !== undefined) throw readOnly('ifconfig', 'changing an interface', 'ip link')
  const links = viewOf(io.host).links.filter((link) => (name ? link.name === name : link.isUp || io.options.has('a')))
  if (name && links.length === 0)
    throw new Failure(
      `${io.isBusybox ? 'ifconfig: ' : ''}${name}: error fetching interface information: Device not found`,
    )
  for (const link of links.toSorted((a, b) => (a.name < b.name ? -1 : 1))) io.print(`${describe(link, io.isBusybox)}\n`)
})

const route = tool({ usage: '', flags: 'n|numeric e|extend', harmless: '4', stopAtOperand: true }, (io) => {
  if (io.operands.length > 0) throw readOnly('route', 'changing a route', 'ip route')
  io.print(routeTable(viewOf(io.host), io.options.has('e') ? 'netstat' : 'route', io.options.has('n')).join('\n'))
})

const arp = tool({ usage: '[HOST]', harmless: 'a e n v' }, () => {
  throw unsupported('arp', 'the ARP cache')
})

export const commands: Commands = { arp, ifconfig, route }
