// Hands the rules of each Service to the kernel. They become chains only when a packet for the Service arrives or a
// command reads the tables: every node hears of every change, and most nodes never see that traffic.

import type { ServicePortRule } from '../../apis/discovery/service-rules.ts'
import type { Host } from '../../simulation/host.ts'
import type { DeferredRules } from '../../simulation/net/netfilter.ts'

/** The parts of KubeProxyConfiguration that have an effect. */
export type ProxyConfig = {
  readonly mode?: string
  readonly clusterCIDR?: string
  readonly hostnameOverride?: string
  readonly healthzBindAddress?: string
  readonly metricsBindAddress?: string
  readonly clientConnection?: { readonly kubeconfig?: string }
  readonly iptables?: { readonly masqueradeAll?: boolean }
  readonly nftables?: { readonly masqueradeAll?: boolean }
  readonly ipvs?: { readonly scheduler?: string }
}

/** One proxy mode. */
export type Backend = {
  /** Writes what does not depend on any Service. */
  setUp(): void
  /** Returns the function that removes the rules again. */
  write(rule: ServicePortRule): () => void
  tearDown(): void
  /** Whether the check that runs every 30 seconds would rewrite all rules. */
  needsFullSync(): boolean
}

const checkMs = 30_000
/** proxyutil.FullSyncPeriod. */
const fullSyncMs = 3_600_000

function addressesOf(rules: readonly ServicePortRule[]): (string | number)[] {
  return rules.flatMap(({ clusterIP, externalIPs, nodePort }) => [clusterIP, ...externalIPs, nodePort].filter(Boolean))
}

export class RuleWriter implements DeferredRules {
  readonly config: ProxyConfig
  /** The kube-proxy that installed the rules, which outlive it. */
  host: Host | undefined
  readonly #backend: Backend
  readonly rules = new Map<string, readonly ServicePortRule[]>()
  /** The Services that are not written yet, by IP address and by node port. */
  readonly #pending = new Map<string | number, readonly string[]>()
  readonly #written = new Map<string, readonly (() => void)[]>()
  #isSetUp = false
  #addressCount = 0

  constructor(backend: Backend, config: ProxyConfig) {
    this.config = config
    this.#backend = backend
  }

  get counts(): Readonly<Record<string, number>> {
    return { services: this.rules.size, rules: this.#addressCount }
  }

  /** Replaces what an earlier kube-proxy left, in whichever mode. */
  install(host: Host): void {
    this.host = host
    const { kernel, clock } = host
    const { stack } = kernel
    stack.netfilter.deferred?.remove()
    stack.netfilter.deferred = this
    const startMs = clock.nowMs()
    const due = new Set<number>()
    const next = (periodMs: number, run: () => void): void => {
      if (due.has(periodMs)) return
      due.add(periodMs)
      clock.after(periodMs - ((clock.nowMs() - startMs) % periodMs), () => due.delete(periodMs) && run())
    }
    // The periodic syncs change nothing unless a user has, so they run only then.
    stack.onEdit = () => {
      next(checkMs, () => this.#backend.needsFullSync() && this.#rewrite())
      next(fullSyncMs, () => this.#rewrite())
    }
  }

  replace(service: string, rules: readonly ServicePortRule[]): void {
    for (const undo of this.#written.get(service) ?? []) undo()
    this.#written.delete(service)
    const [before, after] = [addressesOf(this.rules.get(service) ?? []), addressesOf(rules)]
    for (const address of [...before, ...after]) {
      const others = this.#pending.get(address)?.filter((other) => other !== service) ?? []
      if (after.includes(address)) others.push(service)
      if (others.length > 0) this.#pending.set(address, others)
      else this.#pending.delete(address)
    }
    this.#addressCount += after.length - before.length
    if (rules.length > 0) this.rules.set(service, rules)
    else this.rules.delete(service)
  }

  writeFor(ip: string, port: number): void {
    this.#writeAt(ip)
    this.#writeAt(port)
  }

  writeAll(): void {
    this.#setUp()
    for (const address of this.#pending.keys()) this.#writeAt(address)
  }

  remove(): void {
    this.#backend.tearDown()
  }

  #rewrite(): void {
    for (const [service, rules] of this.rules) this.replace(service, rules)
    this.#backend.tearDown()
    this.#isSetUp = false
    this.writeAll()
  }

  #setUp(): void {
    if (!this.#isSetUp) this.#backend.setUp()
    this.#isSetUp = true
  }

  #writeAt(address: string | number): void {
    const services = this.#pending.get(address)
    if (!services) return
    this.#pending.delete(address)
    this.#setUp()
    for (const service of services)
      if (!this.#written.has(service))
        this.#written.set(service, this.rules.get(service)?.map((rule) => this.#backend.write(rule)) ?? [])
  }
}
