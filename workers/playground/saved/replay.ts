// Performs the inputs of a recording again, each at its time.
import type { Recording } from '../../contract/recording.ts'
import type { Run } from './run.ts'
import type { RunDriver } from './run-driver.ts'

export class Replay {
  readonly run: Run
  readonly #recording: Recording
  readonly #driver: RunDriver
  /** If the cluster came up later than its first input, all inputs are late by as much and keep their distances. */
  readonly #delayMs: number
  #next: number
  #hasRejectedInput = false

  constructor(run: Run, recording: Recording, driver: RunDriver) {
    this.run = run
    this.#recording = recording
    this.#driver = driver
    this.#next = run.recorder.inputs.length
    this.#delayMs = Math.max(0, run.nowMs - (recording.inputs[this.#next]?.atMs ?? run.nowMs))
  }

  /** Whether an input that succeeded in the recording has failed. */
  get hasFailed(): boolean {
    const { inputs } = this.#recording
    return (
      this.#hasRejectedInput || this.run.recorder.inputs.some(({ result }, at) => result && inputs[at]?.result === 0)
    )
  }

  async advance(inputCount: number, untilMs: number): Promise<void> {
    for (const { atMs, result: _result, ...input } of this.#recording.inputs.slice(this.#next, inputCount)) {
      await this.#driver.runTo(atMs + this.#delayMs)
      try {
        this.run.perform(input)
      } catch {
        this.#hasRejectedInput = true
      }
      await this.run.cluster.simulation.agenda.settle()
      await this.#driver.giveWay()
    }
    this.#next = inputCount
    await this.#driver.runTo(Math.max(this.run.nowMs, untilMs + this.#delayMs))
  }

  async finish(): Promise<void> {
    await this.advance(this.#recording.inputs.length, this.#recording.untilMs)
    this.run.cluster.simulation.choices.reuse([])
  }
}
