// What the timeline's track draws: the user's changes, and the results of the generated requests.
import { publicLine, type SecretMask } from '#common/recording/secrets.ts'
import type { RecordedInput } from '../../contract/recording.ts'
import type { Landmark, TimelineView } from '../../contract/timeline.ts'
import type { SeriesStore } from '../series/series-store.ts'

type Range = Pick<TimelineView, 'fromMs' | 'toMs'>

const maxChanges = 500

/** `indexes` are those of the change log. A lesson's scripts are not the user's changes. */
export function changesIn(
  { fromMs, toMs }: Range,
  inputs: readonly RecordedInput[],
  indexes: readonly number[],
  mask: SecretMask,
): TimelineView['changes'] {
  return indexes
    .flatMap((index) => inputs[index] ?? [])
    .filter(({ type, atMs }) => type !== 'script' && atMs >= fromMs && atMs <= toMs)
    .slice(-maxChanges)
    .map((input) => {
      if (input.type === 'exec') return { ...input, line: mask(input.line) }
      if (input.type === 'stdin') return { ...input, text: mask(publicLine(input)) }
      return input.type === 'apply' ? { ...input, text: '' } : input.type === 'file' ? { ...input, base64: '' } : input
    })
}

export function withMaskedLine(landmark: Landmark, mask: SecretMask): Landmark {
  return landmark.what === 'exec' ? { ...landmark, values: { line: mask(String(landmark.values['line'])) } } : landmark
}

export function requestsIn(
  { fromMs, toMs }: Range,
  { requests }: SeriesStore,
  parts: number,
): TimelineView['requests'] {
  const steps = { fromMs, untilMs: toMs, stepMs: (toMs - fromMs) / parts }
  const all = [...requests.values()].map((series) => series.values(steps))
  const rateOf = (key: 'succeeded' | 'failed', part: number): number =>
    all.reduce((sum, values) => sum + Number(values[key][part] ?? 0), 0)
  return Array.from({ length: parts }, (_, part) => ({
    succeeded: rateOf('succeeded', part),
    failed: rateOf('failed', part),
  }))
}
