// The CNI plugin's work: gives each pod an address from the node's pod CIDR and takes it back. Like host-local IPAM,
// which hands out the next address after the last one and only then those that came back.
import { ipv4Range, ipv4ToNumber, numberToIpv4 } from '../../lib/ip.ts'
import type { Host } from '../../simulation/host.ts'

/** Stays over a reboot, so that addresses which the API still shows for pods of before are not given to others. */
const lastFile = '/var/lib/cni/networks/containerd-net/last_reserved_ip.0'

export class PodNetwork {
  readonly #host: Host
  readonly #used = new Set<string>()
  #base = 0
  #size = 0
  #last = 1

  constructor(host: Host) {
    this.#host = host
  }

  get ready(): boolean {
    return this.#size > 0
  }

  configure(podCidr: string): void {
    const range = ipv4Range(podCidr)
    if (!range) return
    this.#base = range.base
    this.#size = range.size
    const last = ipv4ToNumber(this.#host.disk.readText(lastFile) ?? '') - range.base
    if (last > 1 && last < this.#size) this.#last = last
  }

  /** Takes the next free address, or undefined when the range is used up. .0 is the network, .1 the gateway. */
  add(pod: string): string | undefined {
    for (let step = 1; step <= this.#size; step++) {
      const at = 2 + ((this.#last - 1 + step - 1) % (this.#size - 3))
      const next = numberToIpv4(this.#base + at)
      if (this.#used.has(next)) continue
      const address = this.#host.choices.choose('pod-ip', pod, next, (recorded) => this.#isFree(recorded))
      this.#last = at
      this.#host.disk.write(lastFile, address)
      this.keep(address)
      return address
    }
    return undefined
  }

  #isFree(address: string): boolean {
    const at = ipv4ToNumber(address) - this.#base
    return at > 1 && at < this.#size - 1 && !this.#used.has(address)
  }

  /** Notes an address that a pod already has, as after a restart. */
  keep(address: string): void {
    this.#used.add(address)
    this.#host.kernel.addAddress(address)
  }

  remove(address: string): void {
    if (!this.#used.delete(address)) return
    this.#host.kernel.removeAddress(address)
  }
}
