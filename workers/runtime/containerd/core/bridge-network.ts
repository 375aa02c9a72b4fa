// The network of a container that belongs to no pod: an address on a bridge, and published ports.
import {
  attachToBridge,
  detach as detachVeth,
  enableForwarding,
  mapPorts,
  masquerade,
  unmapPorts,
} from '#workers/os/net/bridge.ts'
import type { PortBinding } from '#workers/protocols/containerd.ts'
import type { Host } from '#workers/simulation/host.ts'

export type Attachment = {
  /** `docker0`, `podman0`, `nerdctl0` or `br-ID`. Empty: the container has only a loopback interface, and `ip` only tells it apart. */
  readonly bridge: string
  readonly subnet: string
  readonly ip: string
  readonly ports: readonly PortBinding[]
}

export function attach({ kernel: { stack, state } }: Host, { bridge, subnet, ip, ports }: Attachment): void {
  if (bridge === '') return void stack.pods.set(ip, { name: 'lo', kind: 'loopback', isUp: true })
  enableForwarding(state)
  attachToBridge(stack, bridge, subnet, ip)
  masquerade(stack, subnet)
  mapPorts(stack, subnet.startsWith('172.') ? 'DOCKER' : 'CNI-HOSTPORT-DNAT', ip, ports)
}

export function detach({ kernel: { stack } }: Host, { ip }: Attachment): void {
  unmapPorts(stack, ip)
  detachVeth(stack, ip)
}
