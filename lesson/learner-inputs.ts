// Tells what a learner changed from what they only looked at.
import type { RecordedInput } from '../workers/contract/recording.ts'

const readsOnly =
  /^\s*((sudo )?(k|kubectl)( -n \S+)? (get|describe|logs|explain|top|events|auth|wait|rollout (status|history))|ssh \S+\s*$|exit|clear|ls|cd|cat|sleep|journalctl|systemctl status|crictl (ps|logs))[^>;&\n]*\n?$/
/** A command that only reads may feed one that writes: `kubectl get … | sed … | kubectl replace -f -`. */
const pipesIntoWriter = /\|\s*(k|kubectl|xargs|tee|sudo|ssh|sh|bash)(\s|$)/

export function isChange(input: RecordedInput): boolean {
  if (input.type === 'exec') return mayWrite(input.line)
  if (input.type === 'stdin') return mayWrite(input.text)
  return (
    input.type === 'apply' || input.type === 'machine' || (input.type === 'chaos' && input.fault.type !== 'traffic')
  )
}

function mayWrite(line: string): boolean {
  return !readsOnly.test(line) || pipesIntoWriter.test(line)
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
