// Runs a Playground against the wall clock and submits outside requests to it. Playground.play() would add up to a frame
// of latency to each request; this loop wakes when the next event is due.
import { performance } from 'node:perf_hooks'
import { clearTimeout, setImmediate, setTimeout } from 'node:timers'
import type { OutsideRequest } from '../../workers/contract/recording.ts'
import type { OutsideHandlers } from '../../workers/playground/outside-client.ts'
import type { Input } from '../../workers/playground/recorder.ts'
import type { ListenTarget } from '../../workers/sdk/session.ts'
import type { Gateway } from './gateway.ts'

const maxSleepMs = 20
/** After the process was suspended, no more than this much real time is caught up. */
const maxCatchUpMs = 1000

export class LiveGateway implements Gateway {
  readonly #target: ListenTarget
  readonly #speed: number
  #nextId: number
  #waitingInputs = 0
  #isStopped = false
  #wake: () => void = () => {}
  #loop: Promise<void> | undefined

  constructor(target: ListenTarget, speed: number, firstId: number) {
    this.#target = target
    this.#speed = speed
    this.#nextId = firstId
  }

  start(): void {
    this.#loop = this.#run().catch((error: unknown) => this.#target.fail(error))
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    this.#wake()
    await this.#loop
  }

  send(request: OutsideRequest, handlers: OutsideHandlers): number {
    const id = this.#nextId++
    void this.#submit({ type: 'request', id, request }, handlers)
    return id
  }

  upload(id: number, channel: string, text: string): void {
    void this.#submit({ type: 'upload', id, channel, text })
  }

  hangUp(id: number): void {
    void this.#submit({ type: 'hang-up', id })
  }

  async #submit(input: Input, handlers?: OutsideHandlers): Promise<void> {
    this.#waitingInputs++
    try {
      await this.#target.playground.submit(input, handlers)
    } catch (error) {
      if (handlers) handlers.onEnd({ message: error instanceof Error ? error.message : String(error) })
      else this.#target.fail(error)
    } finally {
      this.#waitingInputs--
      this.#wake()
    }
  }

  async #run(): Promise<void> {
    const { playground, simulation } = this.#target
    const { agenda } = simulation
    let lastMs = performance.now()
    while (!this.#isStopped) {
      const wallMs = performance.now()
      const untilMs = agenda.nowMs + Math.min(wallMs - lastMs, maxCatchUpMs) * this.#speed
      lastMs = wallMs
      await playground.runUntil(untilMs, () => this.#waitingInputs > 0 || this.#isStopped)
      await this.#sleep(Math.min(maxSleepMs, (agenda.nextAtMs - agenda.nowMs) / this.#speed))
    }
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ms)
      this.#wake = () => {
        clearTimeout(timer)
        setImmediate(resolve)
      }
    })
  }
}
