// A Playground for tests of saving and reopening.
import { settle } from '#cli/settle.ts'
import { readRecording } from '#common/recording/read-recording.ts'
import { type TopologyKind, topologyOf } from '#workers/cluster/topology.ts'
import type { Frame } from '#workers/contract/frame.ts'
import type { Recording, Replayed } from '#workers/contract/recording.ts'
import type { Surroundings } from '../../playback/timekeeper.ts'
import { Playground } from '../../playground.ts'

export const testPlatform: Surroundings = {
  settle,
  nowMs: () => performance.now(),
  pause: () => new Promise((resolve) => setImmediate(resolve)),
  fail: (error) => {
    throw error
  },
}

export class TestRun {
  readonly api = new Playground({
    ...testPlatform,
    onCluster: () => this.clusterCount++,
    skipsViews: () => !this.onFrame,
  })
  replayed: Replayed = 'unknown'
  /** The latest frame. Its views are built only for `onFrame`. */
  frame!: Pick<Frame, 'nowMs' | 'headMs' | 'recordedFromMs' | 'booted' | 'hasFileChanges'>
  onFrame: ((frame: Frame) => void) | undefined
  clusterCount = 0
  /** What the terminals have printed since the run opened, or since the last `sh`. */
  output = ''

  /** Opens a recording as if it came from a file. */
  static async open(recording: unknown): Promise<TestRun> {
    const run = new TestRun()
    await run.start(recording)
    return run
  }

  static start(workers = 2, kind: TopologyKind = 'single'): Promise<TestRun> {
    return TestRun.open({ version: 2, seed: 1, topology: topologyOf(workers, kind), inputs: [], untilMs: 0 })
  }

  /** Opens a recording from its checkpoint, as happens with a long run. Rejects if it opens in any other way. */
  static async restore(recording: Recording): Promise<TestRun> {
    const run = await TestRun.open({ ...recording, checkpoint: { ...recording.checkpoint, replayCost: 1e9 } })
    if (run.replayed !== 'restored') throw new Error(`the run was not restored, but opened as "${run.replayed}"`)
    return run
  }

  async start(recording: unknown): Promise<void> {
    this.replayed = await this.api.start(readRecording(JSON.parse(JSON.stringify(recording))), (frame) => {
      this.frame = frame
      this.onFrame?.(frame)
      if (frame.number === 1) this.output = ''
      for (const { text } of frame.terminal) if (!text.startsWith('\x1b]')) this.output += text
    })
  }

  /** Runs a line, and types each answer a few virtual seconds after the one before. */
  async converse(line: string, ...answers: readonly string[]): Promise<string> {
    this.output = ''
    await this.api.submit({ type: 'exec', line })
    for (const answer of answers) {
      await this.advance(3000)
      await this.api.input(answer === '\x04' ? answer : `${answer}\n`)
    }
    await this.advance(3000)
    return this.output.trim()
  }

  advance(ms: number): Promise<void> {
    return this.api.runUntil(this.frame.headMs + ms)
  }

  async sh(line: string): Promise<string> {
    let isDone = false
    this.output = ''
    const { result } = await this.api.submit({ type: 'exec', line })
    void result.then(() => (isDone = true))
    await this.api.runUntil(this.frame.headMs + 900_000, () => isDone)
    return this.output.trim()
  }
}
