// What the timeline's track draws: the user's changes, and the results of the generated requests.
import { publicLine, type SecretMask } from '#common/recording/secrets.ts'
import type { RecordedInput } from '../../contract/recording.ts'
import type { Landmark, TimelineView } from '../../contract/timeline.ts'
import type { FlowLog } from '../traffic/flow-log.ts'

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
  flows: readonly FlowLog[],
  parts: number,
): TimelineView['requests'] {
  const counts = Array.from({ length: parts }, () => ({ succeeded: 0, failed: 0 }))
  for (const flow of flows)
    for (const { sentAtMs, doneAtMs, failure } of flow.sentBetween(fromMs, toMs)) {
      const count = counts[Math.min(parts - 1, Math.floor(((sentAtMs - fromMs) / (toMs - fromMs)) * parts))]
      if (count && doneAtMs !== undefined) count[failure ? 'failed' : 'succeeded']++
    }
  return counts
}
