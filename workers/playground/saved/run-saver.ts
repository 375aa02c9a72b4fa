// Produces recordings with a checkpoint, and limits the time that autosaves spend on checkpoints.
import type { Checkpoint, Recording } from '../../contract/recording.ts'
import type { GiveWay } from '../../simulation/agenda.ts'
import type { Outcome } from '../outcome.ts'
import { captureRun, encodeCapture } from './capture.ts'
import type { Run } from './run.ts'

/** An autosave waits this many times as long as the last checkpoint took: about 5 % of the time while work changes. */
const restFactor = { active: 20, idle: 300 }
/** Virtual time in which most commands have made their changes, even if they go on to wait for the outcome. */
const commandStartMs = 5000

export class RunSaver {
  readonly #run: Run
  readonly #realMs: () => number
  readonly #giveWay: GiveWay
  #checkpoint: Promise<Checkpoint | undefined> = Promise.resolve(undefined)
  #last = { atMs: -1, inputCount: -1, running: [] as readonly number[], startedAtMs: 0, tookMs: 0 }

  constructor(run: Run, realMs: () => number, giveWay: GiveWay) {
    this.#run = run
    this.#realMs = realMs
    this.#giveWay = giveWay
  }

  /** The simulation must stand still until this resolves, but not until the outcome does. */
  async save(freshness: 'fresh' | 'recent'): Promise<Outcome<Recording>> {
    const recording = this.#run.recording()
    if (this.#isDue(recording, freshness)) await this.#takeCheckpoint()
    return { result: this.#checkpoint.then((checkpoint) => ({ ...recording, ...(checkpoint && { checkpoint }) })) }
  }

  #isDue({ inputs, untilMs }: Recording, freshness: 'fresh' | 'recent'): boolean {
    const { atMs, inputCount, running, startedAtMs, tookMs } = this.#last
    if (atMs === untilMs && inputCount === inputs.length) return false
    // A restored run has none of the commands that were running. One that has just started is safer after the checkpoint,
    // where it is performed again, and the later effects of the others need a new checkpoint.
    const isStarting = (index: number): boolean => untilMs - (inputs[index]?.atMs ?? 0) < commandStartMs
    if (freshness === 'recent' && this.#run.runningInputs.some((index) => index >= inputCount && isStarting(index)))
      return false
    const hasStdin = inputs.slice(Math.max(0, inputCount)).some(({ type }) => type === 'stdin')
    if (running.some((index) => hasStdin || inputs[index]?.result !== undefined)) return true
    const rest = restFactor[inputCount === inputs.length && running.length === 0 ? 'idle' : 'active']
    const isFarBehind = untilMs - atMs > 600_000
    return freshness === 'fresh' || this.#realMs() - startedAtMs >= tookMs * (isFarBehind ? restFactor.active : rest)
  }

  async #takeCheckpoint(): Promise<void> {
    const startedAtMs = this.#realMs()
    const capture = await captureRun(this.#run, this.#giveWay)
    const running = this.#run.runningInputs
    const last = {
      atMs: capture.atMs,
      inputCount: capture.inputCount,
      running,
      startedAtMs,
      tookMs: Number.POSITIVE_INFINITY,
    }
    const previous = this.#checkpoint
    this.#last = last
    // If the state has grown too large, the previous checkpoint and the inputs since then still describe the run.
    this.#checkpoint = encodeCapture(capture, this.#giveWay).then((checkpoint) => {
      last.tookMs = this.#realMs() - startedAtMs
      return checkpoint ?? previous
    })
  }
}
