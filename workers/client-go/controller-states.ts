// Reports the state of a controller manager to the diagram: the current leader, and each controller's queue depth and
// active key.
import type { Host } from '../simulation/host.ts'
import type { WorkQueue } from './work-queue.ts'

/** The minimum interval between reports. Nobody could read faster updates. */
const statePeriodMs = 20

export class ControllerStates {
  readonly #host: Host
  /** Work queues by controller name. Undefined until a lazy controller has started. */
  readonly #queues = new Map<string, WorkQueue | undefined>()
  #leader = ''
  #isDue = false
  #reportedMs = Number.NEGATIVE_INFINITY

  constructor(host: Host) {
    this.#host = host
  }

  noteLeader(identity: string): void {
    this.#leader = identity
    this.report()
  }

  add(controller: string, queue: WorkQueue | undefined): void {
    this.#queues.set(controller, queue)
  }

  report(): void {
    if (this.#isDue) return
    const { clock } = this.#host
    const waitMs = this.#reportedMs + statePeriodMs - clock.nowMs()
    if (waitMs <= 0) return this.#write()
    this.#isDue = true
    clock.after(waitMs, () => {
      this.#isDue = false
      this.#write()
    })
  }

  #write(): void {
    this.#reportedMs = this.#host.clock.nowMs()
    const states: Record<string, { depth: number; inHand: string }> = {}
    for (const [name, queue] of this.#queues) {
      const [inHand = ''] = queue?.inHand ?? []
      states[name] = { depth: queue?.length ?? 0, inHand }
    }
    this.#host.trace.state({ leader: this.#leader, controllers: states })
  }
}
