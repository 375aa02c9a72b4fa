// Tells what a learner changed from what they only looked at.
import type { RecordedInput } from '../workers/contract/recording.ts'
import { mayChange } from './command-effect.ts'

export function isChange(input: RecordedInput): boolean {
  if (input.type === 'exec') return mayChange(input.line)
  if (input.type === 'stdin') return mayChange(input.text)
  return (
    input.type === 'apply' || input.type === 'machine' || (input.type === 'chaos' && input.fault.type !== 'traffic')
  )
}

/** Where a comparison starts again: just before the first change after `inputCount` inputs. */
export function branchPoint(
  inputs: readonly RecordedInput[],
  inputCount: number,
): { readonly inputCount: number; readonly atMs: number } | undefined {
  const index = inputs.findIndex((input, at) => at >= inputCount && isChange(input))
  const change = inputs[index]
  return change && { inputCount: index, atMs: change.atMs }
}
