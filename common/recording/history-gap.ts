// When a saved run opens without the start of its history.
import type { Recording, Replayed } from '../../workers/contract/recording.ts'

/** `long`: too long to replay. `changed`: the replay gave other results. `earlier`: it was restored before it was saved. */
export type HistoryGap = 'long' | 'changed' | 'earlier'

/** In trace records: about an hour of the default cluster. */
export const maxReplayCost = 100_000

export function isTooLongToReplay(recording: Recording): boolean {
  return (recording.checkpoint?.replayCost ?? 0) > (recording.maxReplayCost ?? maxReplayCost)
}

export function historyGapOf(recording: Recording, replayed: Replayed): HistoryGap | undefined {
  if (replayed === 'restored') return isTooLongToReplay(recording) ? 'long' : 'changed'
  return recording.base && 'earlier'
}
