// The kernel's table: for each address of a Service, who is behind it. A sync changes only what is of Services that have
// changed. Like the partial syncs of pkg/proxy/iptables.
import type { ServicePortRule } from './rules.ts'

export class Translations {
  /** Mostly one: but a port may have both protocols, and two Services the same external address. */
  readonly #rules = new Map<string, readonly ServicePortRule[]>()

  /** How many addresses there are. */
  get size(): number {
    return this.#rules.size
  }

  add(rule: ServicePortRule): void {
    for (const address of addressesOf(rule)) {
      const all = [...(this.#rules.get(address) ?? []), rule]
      // Who gets an address that two want does not depend on which of them has changed last.
      this.#rules.set(address, all.toSorted(byName))
    }
  }

  remove(rule: ServicePortRule): void {
    for (const address of addressesOf(rule)) {
      const others = this.#rules.get(address)?.filter((other) => other !== rule) ?? []
      if (others.length > 0) this.#rules.set(address, others)
      else this.#rules.delete(address)
    }
  }

  get(address: string): readonly string[] | 'drop' | undefined {
    const rules = this.#rules.get(address)
    // The simulated network knows no UDP: where a port has both protocols, TCP's endpoints count.
    const rule = rules?.find(({ protocol }) => protocol === 'TCP') ?? rules?.[0]
    if (!rule) return undefined
    const { internal, external, internalDropped, externalDropped } = rule.targets()
    if (address === `${rule.clusterIP}:${rule.port}`) return internalDropped ? 'drop' : internal
    return externalDropped ? 'drop' : external
  }
}

/** As `ip:port`, or `*:port` for a node port. */
export function addressesOf({ clusterIP, externalIPs, port, nodePort }: ServicePortRule): string[] {
  return [...[clusterIP, ...externalIPs].map((ip) => `${ip}:${port}`), ...(nodePort > 0 ? [`*:${nodePort}`] : [])]
}

function byName(a: ServicePortRule, b: ServicePortRule): number {
  return a.name < b.name ? -1 : 1
}
