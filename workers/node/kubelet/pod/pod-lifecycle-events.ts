// The pod lifecycle event generator (PLEG): caches the runtime state of every pod, and reports changes. Like
// pkg/kubelet/pleg.
//
// Unlike Kubernetes, it follows an event stream instead of polling. To keep upstream's timing, callers delay their
// reaction to an exit until the next relist would be due. If the stream breaks, the cache is unhealthy until everything
// has been listed again.
import { klog } from '#workers/component-base/klog.ts'
import type { Container, CriEvent, PodSandbox } from '#workers/protocols/cri.ts'
import type { Host } from '#workers/simulation/host.ts'
import { type CriClient, CriError } from '../cri-client.ts'
import { emptyRuntime, type PodRuntime, type SandboxRuntime } from './pod-runtime.ts'

/** Upstream's relist interval. Like genericPlegRelistPeriod. */
const lookMs = 1_000
const reconnectMs = 1_000
/** How long the runtime may be unreachable before the node reports it. */
const runtimeDownMs = 30_000

export class PodLifecycleEvents {
  readonly #host: Host
  readonly #cri: CriClient
  readonly #pods = new Map<string, PodRuntime>()
  readonly #onChange: (uid: string, hasEnded: boolean) => void
  readonly #onConnected: () => void
  readonly #firstLookMs: number
  #healthy = false
  #lostAtMs: number | undefined

  /** `onChange` is called with a pod's UID, and `onConnected` whenever the cache has been refilled. */
  constructor(host: Host, cri: CriClient, onChange: (uid: string, hasEnded: boolean) => void, onConnected: () => void) {
    this.#host = host
    this.#cri = cri
    this.#onChange = onChange
    this.#onConnected = onConnected
    this.#firstLookMs = host.clock.nowMs() + host.random.below(lookMs)
  }

  /** The time in ms until the next relist would be due. */
  get nextLookMs(): number {
    const sinceMs = this.#host.clock.nowMs() - this.#firstLookMs + lookMs
    return lookMs - (sinceMs % lookMs)
  }

  /** Whether the runtime is connected and the cache is complete. */
  get healthy(): boolean {
    return this.#healthy
  }

  /** The runtime error for the node's status. Undefined if it is healthy, or has been down only briefly. */
  get problem(): string | undefined {
    if (this.#healthy) return undefined
    if (this.#lostAtMs === undefined) return 'container runtime status check may not have completed yet'
    const forMs = this.#host.clock.nowMs() - this.#lostAtMs
    return forMs > runtimeDownMs ? 'container runtime is down' : undefined
  }

  get(uid: string): PodRuntime {
    return this.#pods.get(uid) ?? emptyRuntime
  }

  uids(): string[] {
    return [...this.#pods.keys()]
  }

  start(): void {
    this.#cri.stream(
      { type: 'GetContainerEvents' },
      {
        onResponse: () => this.#host.spawn(() => this.#list()),
        onEvent: (event) => {
          if (event.type === 'container') this.#apply(event)
        },
        onEnd: () => {
          if (this.#healthy) {
            this.#lostAtMs = this.#host.clock.nowMs()
            klog(this.#host, 'E', 'kubelet.go:2451', 'Skipping pod synchronization', {
              err: 'container runtime is down',
            })
          }
          this.#healthy = false
          this.#host.clock.after(reconnectMs, () => this.start())
        },
      },
    )
  }

  async #list(): Promise<void> {
    let sandboxes: readonly PodSandbox[]
    let containers: readonly Container[]
    try {
      sandboxes = (await this.#cri.call<'ListPodSandbox'>({ type: 'ListPodSandbox' })).items
      containers = (await this.#cri.call<'ListContainers'>({ type: 'ListContainers' })).containers
    } catch (error) {
      if (error instanceof CriError) return
      throw error
    }
    const gone = new Set(this.#pods.keys())
    this.#pods.clear()
    for (const sandbox of sandboxes) {
      const own = containers.filter((container) => container.sandboxId === sandbox.id)
      gone.delete(sandbox.config.metadata.uid)
      this.#put(sandbox.config.metadata.uid, sandbox.id, { sandbox, containers: own })
    }
    this.#healthy = true
    for (const uid of [...gone, ...this.#pods.keys()]) this.#onChange(uid, false)
    this.#onConnected()
  }

  #apply(event: Extract<CriEvent, { type: 'container' }>): void {
    const { sandbox, sandboxId, containers } = event
    const uid = sandbox?.config.metadata.uid ?? this.#ownerOf(sandboxId)
    if (uid === undefined) return
    this.#put(uid, sandboxId, sandbox && { sandbox, containers })
    this.#onChange(uid, event.change === 'stopped')
  }

  #put(uid: string, sandboxId: string, runtime: SandboxRuntime | undefined): void {
    const others = this.get(uid).sandboxes.filter((one) => one.sandbox.id !== sandboxId)
    const sandboxes = runtime ? others.concat(runtime) : others
    if (sandboxes.length === 0) this.#pods.delete(uid)
    else {
      if (sandboxes.length > 1)
        sandboxes.sort((a, b) => b.sandbox.config.metadata.attempt - a.sandbox.config.metadata.attempt)
      this.#pods.set(uid, { sandboxes })
    }
  }

  #ownerOf(sandboxId: string): string | undefined {
    for (const [uid, { sandboxes }] of this.#pods) if (sandboxes.some((one) => one.sandbox.id === sandboxId)) return uid
    return undefined
  }
}
