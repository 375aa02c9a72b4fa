// A Playground for tests of saving and reopening.
import { settle } from '../../../../cli/settle.ts'
import { readRecording } from '../../../../recording/read-recording.ts'
import { type TopologyKind, topologyOf } from '../../../cluster/topology.ts'
import type { Frame } from '../../../contract/frame.ts'
import type { Recording, Replayed } from '../../../contract/recording.ts'
import { Playground } from '../../playground.ts'

export class TestRun {
  readonly api = new Playground({
    settle,
    nowMs: () => performance.now(),
    pause: () => new Promise((resolve) => setImmediate(resolve)),
    fail: (error) => {
      throw error
    },
  })
  replayed: Replayed = 'unknown'
  frame!: Frame
  #output = ''

  /** Opens a recording as if it came from a file. */
  static async open(recording: unknown): Promise<TestRun> {
    const run = new TestRun()
    run.replayed = await run.api.start(readRecording(JSON.parse(JSON.stringify(recording))), (frame) => {
      run.frame = frame
      for (const { text } of frame.terminal) if (!text.startsWith('\x1b]')) run.#output += text
    })
    return run
  }

  static start(workers = 2, kind: TopologyKind = 'single'): Promise<TestRun> {
    return TestRun.open({ version: 2, seed: 1, topology: topologyOf(workers, kind), inputs: [], untilMs: 0 })
  }

  /** Opens a recording from its checkpoint, as happens with a long run. */
  static restore(recording: Recording): Promise<TestRun> {
    return TestRun.open({ ...recording, checkpoint: { ...recording.checkpoint, replayCost: 1e9 } })
  }

  async sh(line: string): Promise<string> {
    let isDone = false
    this.#output = ''
    const { result } = await this.api.submit({ type: 'exec', line })
    void result.then(() => (isDone = true))
    await this.api.runUntil(this.frame.headMs + 900_000, () => isDone)
    return this.#output.trim()
  }
}
