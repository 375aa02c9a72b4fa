// The entry point of a converter. `npm run freeze` bundles it with the engine of a released commit; the product never imports it.
import { needsConversion } from '../common/recording/earlier-work.ts'
import type { ConvertedRun, Converter, ConverterPlatform } from './contract/converter.ts'
import type { Recording } from './contract/recording.ts'
import { Playground } from './playground/playground.ts'
import { convertRun } from './playground/saved/convert-run.ts'

export const converter: Converter = {
  async convert(platform, saved, onProgress) {
    if (!needsConversion(saved)) return reopen(platform, saved, onProgress)
    const earlier = await convertRun(saved, { platform, onConverting: onProgress })
    const { inputs, checkpoint, base } = earlier.recording
    // Otherwise an old run would be replayed once by every release since.
    if ((checkpoint ?? base)?.inputCount === inputs.length) return earlier
    const own = await reopen(platform, earlier.recording, onProgress)
    return {
      recording: own.recording,
      replayed: earlier.replayed === 'different' ? 'different' : own.replayed,
      unreadable: earlier.unreadable.length > 0 ? earlier.unreadable : own.unreadable,
    }
  },
  verifyRuns: async (...args) => (await import('./lessons/homework/verify-runs.ts')).verifyRuns(...args),
}

async function reopen(
  platform: ConverterPlatform,
  saved: Recording,
  onProgress: (fraction: number) => void,
): Promise<ConvertedRun> {
  // A paused playground fails only inside a call, which then rejects too.
  const playground = new Playground({ ...platform, fail: () => undefined })
  const replayed = await playground.start(saved, ({ headMs }) => onProgress(Math.min(1, headMs / (saved.untilMs + 1))))
  const { base: _, checkpoint, ...recording } = await playground.recording()
  // The cost is that of a replay from the run's own start, which a restore has skipped.
  const skippedCost = replayed === 'restored' ? (saved.checkpoint?.replayCost ?? 0) : 0
  return {
    recording: {
      ...recording,
      ...(saved.base && { base: saved.base }),
      ...(checkpoint && { checkpoint: { ...checkpoint, replayCost: checkpoint.replayCost + skippedCost } }),
    },
    replayed,
    unreadable: await playground.unreadableCheckpoints(),
  }
}
