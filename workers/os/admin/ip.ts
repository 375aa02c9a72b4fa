// ip: shows the links, addresses and routes of a machine or pod. The machine's ends of veth pairs are left out.
import type { Host } from '../../simulation/host.ts'
import { macAddress } from '../kernel/sysfs.ts'
import { type Commands, command, Failure, type Invocation, unsupported } from './command.ts'

type Link = { readonly index: number; readonly name: string; readonly address: string; readonly bits: number }

const cniFile = '/etc/cni/net.d/10-containerd-net.conflist'
const withLastByte = (address: string, byte: number): string => address.replace(/\d+$/, `${byte}`)

function linksOf({ address, machine, kernel }: Host): Link[] {
  const links = [
    { index: 1, name: 'lo', address: '127.0.0.1', bits: 8 },
    { index: 2, name: 'eth0', address, bits: 24 },
  ]
  const [, network, bits] = /(\d+\.\d+\.\d+\.\d+)\/(\d+)/.exec(kernel.machine.disk.fs.tryRead(cniFile) ?? '') ?? []
  if (network && address === machine.address)
    links.push({ index: 3, name: 'cni0', address: withLastByte(network, 1), bits: Number(bits) })
  return links
}

function routesOf(host: Host): string[] {
  const gateway = withLastByte(host.address, 1)
  if (host.address !== host.machine.address)
    return [
      `default via ${gateway} dev eth0`,
      `${withLastByte(gateway, 0)}/24 via ${gateway} dev eth0 src ${host.address}`,
      `${gateway} dev eth0 scope link src ${host.address}`,
    ]
  const direct = ({ name, address, bits }: Link) =>
    `${withLastByte(address, 0)}/${bits} dev ${name} proto kernel scope link src ${address} `
  return [`default via ${gateway} dev eth0 `, ...linksOf(host).slice(1).map(direct)]
}

function describe({ options }: Invocation, { index, name, address, bits }: Link, withAddress: boolean): string {
  const isLoopback = name === 'lo'
  const flags = isLoopback ? '<LOOPBACK,UP,LOWER_UP>' : '<BROADCAST,MULTICAST,UP,LOWER_UP>'
  const mac = isLoopback ? '00:00:00:00:00:00' : macAddress(address)
  const state = isLoopback ? 'UNKNOWN' : 'UP'
  if (options.has('brief'))
    return `${name.padEnd(16)} ${state.padEnd(14)} ${withAddress ? `${address}/${bits}` : `${mac} ${flags}`} `
  const head = `${index}: ${name}: ${flags} mtu ${isLoopback ? 65536 : 1500} qdisc ${name === 'eth0' ? 'fq_codel' : 'noqueue'} state ${state} ${withAddress ? '' : 'mode DEFAULT '}group default qlen 1000`
  const hardware = isLoopback ? `    link/loopback ${mac} brd ${mac}` : `    link/ether ${mac} brd ff:ff:ff:ff:ff:ff`
  if (!withAddress) return [head, hardware].join(options.has('o') ? '\\' : '\n')
  const inet = [
    `    inet ${address}/${bits} ${isLoopback ? 'scope host' : `brd ${withLastByte(address, 255)} scope global`} ${name}`,
    '       valid_lft forever preferred_lft forever',
  ]
  if (options.has('o')) return `${index}: ${name}${inet.join('\\')}`
  return [head, ...(options.has('4', 'f') ? [] : [hardware]), ...inet].join('\n')
}

const ip = command(
  {
    usage: '{ address | link | route } [show [dev] NAME]',
    flags: '4 f|family= o|oneline br|brief',
    harmless: 'c|color',
    singleDash: true,
  },
  (invocation) => {
    const { host, options, operands, print } = invocation
    const [word = '?', verb = 'show', ...rest] = operands
    const object = ['address', 'link', 'route'].find((one) => one.startsWith(word))
    const [name, extra] = rest.filter((one) => one !== 'dev')
    if (
      !object ||
      !/^(s|sh|show|l|ls|li?st)$/.test(verb) ||
      extra !== undefined ||
      (options.get('f') ?? 'inet') !== 'inet'
    )
      throw unsupported('ip', `'${host.args.join(' ')}'`, ['address show', 'link show', 'route show'])
    if (object === 'route')
      return print(...routesOf(host).filter((route) => name === undefined || route.split(' ').includes(name)))
    const links = linksOf(host).filter((link) => (name ?? link.name) === link.name)
    if (links.length === 0) throw new Failure(`Device "${name}" does not exist.`)
    print(...links.map((link) => describe(invocation, link, object === 'address')))
  },
)

export const commands: Commands = { ip }
