// Commands take virtual time, so that a loop that never waits neither hangs the simulation nor runs for free.
import type { Host } from '#workers/simulation/host.ts'

/** Shared by a shell and its descendants. */
export class Pacer {
  /** There can be a thousand containers, so theirs are slower. */
  readonly #commandMs: number
  readonly #sliceMs: number
  #busyUntilMs = 0

  constructor(isContainer: boolean) {
    this.#commandMs = isContainer ? 1 : 0.1
    this.#sliceMs = isContainer ? 20 : 5
  }

  /** Accounts for work, measured in commands. */
  charge(host: Host, commands: number): void {
    this.#busyUntilMs = Math.max(this.#busyUntilMs, host.clock.nowMs()) + commands * this.#commandMs
  }

  /** How long to wait for the work so far; 0 until it fills a time slice. */
  dueMs(host: Host): number {
    const ms = this.#busyUntilMs - host.clock.nowMs()
    return ms < this.#sliceMs ? 0 : ms
  }
}
