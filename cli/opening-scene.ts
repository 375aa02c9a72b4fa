// A widget's first picture, computed without a browser. Runs are deterministic, so it equals what the widget's worker will send.
import { setImmediate } from 'node:timers/promises'
import type { Frame } from '../workers/contract/frame.ts'
import type { Recording } from '../workers/contract/recording.ts'
import { Playground } from '../workers/playground/playground.ts'
import { nodePlatform } from './lessons/test-directory.ts'

/** The frames of a boot, without the trace and the messages, which a standing diagram does not draw. */
export async function openingScene(recording: Recording): Promise<Frame[]> {
  const frames: Frame[] = []
  // With a clock that stands, there are no frames for progress, and every build has the same file.
  const playground = new Playground({
    settle: nodePlatform.settle,
    nowMs: () => 0,
    pause: () => setImmediate(),
    fail: (error) => {
      throw error
    },
  })
  await playground.start(recording, (frame) => frames.push({ ...frame, messages: [], trace: [] }))
  if (!frames.at(-1)?.booted) throw new Error(`the cluster with seed ${recording.seed} did not boot`)
  return frames
}
