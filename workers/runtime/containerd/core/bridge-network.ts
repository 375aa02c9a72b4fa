// The network of a container that belongs to no pod: an address on a bridge, and published ports.
import type { PortBinding } from '../../../protocols/containerd.ts'
import type { Host } from '../../../simulation/host.ts'

export type Attachment = {
  /** `docker0` or `nerdctl0`. Empty: the container has only a loopback interface, and `ip` only tells it apart. */
  readonly bridge: string
  readonly subnet: string
  readonly ip: string
  readonly ports: readonly PortBinding[]
}

export function attach({ kernel }: Host, { ip, ports }: Attachment): void {
  kernel.addAddress(ip)
  for (const { hostPort, containerPort } of ports) kernel.mapPort(hostPort, `${ip}:${containerPort}`)
}

export function detach({ kernel }: Host, { ip, ports }: Attachment): void {
  for (const { hostPort } of ports) kernel.mapPort(hostPort, undefined)
  kernel.removeAddress(ip)
}
