// Gives an earlier release's run checkpoints that today's engine reads. The latest one holds what that release made of its inputs,
// so nothing is lost if today's replay of them ends otherwise.
import { isFrozen, isWithin, unreplayedInputCount } from '#common/recording/earlier-work.ts'
import { currentRelease, frozenRelease, releasesOf } from '#common/recording/releases.ts'
import type { ConvertedRun } from '../../contract/converter.ts'
import type { Checkpoint, Recording } from '../../contract/recording.ts'
import { loadConverter, timeOf } from './converters/load-converter.ts'
import type { RunDriver } from './run-driver.ts'
import { hasValidChecksum } from './state-codec.ts'

type Driver = Pick<RunDriver, 'platform' | 'onConverting'>

const failure = 'this cluster was saved by an earlier release, and could not be converted'

/** Rejects if the converter cannot be loaded or fails. `saved` is not changed. */
export async function convertRun(saved: Recording, driver: Driver): Promise<ConvertedRun> {
  const { base, checkpoint, ...rest } = saved
  const usable = { ...rest, ...(isWithin(base, saved) && { base }), ...(isWithin(checkpoint, saved) && { checkpoint }) }
  const inputCount = unreplayedInputCount(usable)
  try {
    const converted = needsOnlyMark(usable, inputCount)
      ? ({ recording: usable, replayed: 'same', unreadable: [] } as const)
      : await convertInputs(usable, inputCount, driver)
    return { ...converted, recording: withMarks(converted) }
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    // A converter fails with this message if the one before it has failed.
    throw new Error(reason.startsWith(failure) ? reason : `${failure}: ${reason}`, { cause })
  }
}

/** Whether a checkpoint already has the result of the first `inputCount` inputs, so that the converter need not load. */
function needsOnlyMark({ base, checkpoint }: Recording, inputCount: number): boolean {
  const latest = checkpoint ?? base
  return (
    [base, checkpoint].every((one) => !one || isInCurrentForm(one)) &&
    latest !== undefined &&
    latest.inputCount >= inputCount &&
    hasValidChecksum(latest.state)
  )
}

/** The first `inputCount` inputs go to the converter. Any later ones were made after an earlier conversion. */
async function convertInputs(saved: Recording, inputCount: number, driver: Driver): Promise<ConvertedRun> {
  const { inputs, checkpoint: __, ...rest } = saved
  const later = inputs.slice(inputCount)
  const { hash: _, ...cut } = saved
  const earlier = later[0] ? { ...cut, inputs: inputs.slice(0, inputCount), untilMs: later[0].atMs } : saved
  driver.onConverting?.(0)
  const { convert } = await loadConverter()
  const converted = await convert(timeOf(driver.platform), earlier, (fraction) => driver.onConverting?.(fraction))
  const { untilMs, choices = [], programs, base, checkpoint } = converted.recording
  const recording: Recording = {
    ...rest,
    version: 2,
    // Format 1 has no results.
    inputs: saved.version === 1 ? [...converted.recording.inputs, ...later] : inputs,
    untilMs: Math.max(untilMs, saved.untilMs),
    choices: [...choices, ...(saved.choices ?? []).filter(([atMs]) => atMs > untilMs)],
    programs: { ...programs, ...saved.programs },
    // The converter has decided which release an unnamed one was.
    releases: [
      ...releasesOf(converted.recording).filter(([, release]) => isFrozen(release)),
      ...releasesOf(saved).filter(([, release]) => !isFrozen(release)),
    ],
    ...(base && { base }),
    ...(checkpoint && { checkpoint: { ...checkpoint, inputCount } }),
  }
  return { ...converted, recording }
}

/** The frozen release wrote checkpoints as today's engine does. */
function isInCurrentForm({ release }: Checkpoint): boolean {
  return release === frozenRelease || !isFrozen(release)
}

/** Marks the checkpoints as ones that today's engine reads. A base that cannot be read stays as it is. */
function withMarks({ recording, unreadable }: ConvertedRun): Recording {
  const { base, checkpoint } = recording
  const isBaseRead = !unreadable.some(({ field }) => field === 'base')
  return {
    ...recording,
    ...(base && isBaseRead && { base: { ...base, release: currentRelease } }),
    ...(checkpoint && { checkpoint: { ...checkpoint, release: currentRelease } }),
  }
}
