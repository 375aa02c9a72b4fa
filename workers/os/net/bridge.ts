// Connects the network namespace of a pod or container to its machine, as the CNI plugins bridge, ptp and portmap do.
import type { KernelState } from '../../simulation/host.ts'
import { ipNumber, ipRange, ipText, subnetOf } from '../../simulation/net/ip-range.ts'
import type { NetworkStack } from '../../simulation/net/network-stack.ts'

export type PortMapping = {
  readonly hostIp?: string | undefined
  readonly hostPort: number
  readonly containerPort: number
  readonly protocol?: string | undefined
}

/** The bridge's own address: the first of its subnet. */
export function gatewayOf(subnet: string): string {
  const { base, prefix } = ipRange(subnet)
  return `${ipText(base + 1)}/${prefix}`
}

function vethName(prefix: string, ip: string): string {
  return prefix + (Math.imul(ipNumber(ip), 0x9e3779b1) >>> 0).toString(16).padStart(8, '0')
}

/** Creates the bridge if it is missing. */
export function attachToBridge(stack: NetworkStack, bridge: string, subnet: string, ip: string): void {
  stack.addLink({ name: bridge, kind: 'bridge', isUp: true }, gatewayOf(subnet))
  stack.pods.set(ip, { name: vethName('veth', ip), kind: 'veth', isUp: true, master: bridge })
}

/** Without a bridge, the machine has a route to each pod. */
export function attachRouted(stack: NetworkStack, prefix: string, ip: string): void {
  const name = vethName(prefix, ip)
  stack.pods.set(ip, { name, kind: 'veth', isUp: true })
  stack.addRoute({ to: `${ip}/32`, dev: name, attributes: 'scope link' })
}

export function detach(stack: NetworkStack, ip: string): void {
  const veth = stack.pods.get(ip)
  stack.pods.delete(ip)
  if (veth?.kind === 'veth' && !veth.master) stack.removeRoutes(({ dev }) => dev === veth.name)
}

export function enableForwarding(kernel: KernelState): void {
  if (kernel.sysctl['net.ipv4.ip_forward'] !== '1') kernel.sysctl = { ...kernel.sysctl, 'net.ipv4.ip_forward': '1' }
}

/** Gives traffic that leaves the subnet the machine's address. */
export function masquerade({ netfilter }: NetworkStack, cidr: string): void {
  const subnet = subnetOf(cidr)
  netfilter.ensure('nat', [`-A POSTROUTING -s ${subnet} ! -d ${subnet} -j MASQUERADE`])
}

/** Forwards ports of the machine to `ip`, with rules in `chain`. */
export function mapPorts({ netfilter }: NetworkStack, chain: string, ip: string, ports: readonly PortMapping[]): void {
  const rules = ports.map(({ hostIp, hostPort, containerPort, protocol = 'tcp' }) => {
    const [destination, transport] = [hostIp && hostIp !== '0.0.0.0' ? `-d ${hostIp}/32 ` : '', protocol.toLowerCase()]
    return `-A ${chain} ${destination}-p ${transport} -m ${transport} --dport ${hostPort} -j DNAT --to-destination ${ip}:${containerPort}`
  })
  if (rules.length > 0)
    netfilter.ensure('nat', [
      ...['PREROUTING', 'OUTPUT'].map((hook) => `-A ${hook} -m addrtype --dst-type LOCAL -j ${chain}`),
      ...rules,
      ...['127.0.0.1', ip].map((source) => `-A POSTROUTING -s ${source}/32 -d ${ip}/32 -j MASQUERADE`),
    ])
}

export function unmapPorts({ netfilter }: NetworkStack, ip: string): void {
  netfilter.purge(
    'nat',
    (text) => !text.includes('--comment') && (text.includes(` ${ip}:`) || text.includes(`-d ${ip}/32`)),
  )
}
