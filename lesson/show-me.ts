import type { CheckResult } from '../workers/contract/lesson.ts'
import type { RecordedInput } from '../workers/contract/recording.ts'
import { branchPoint } from './learner-inputs.ts'

/** Whether Show me returns to the start of the page, which opened after `inputCount` inputs, before it types the solution. */
export function showMeRewinds(
  inputs: readonly RecordedInput[],
  inputCount: number,
  lastCheck: CheckResult | undefined,
): boolean {
  return branchPoint(inputs, inputCount) !== undefined || lastCheck?.mistakes !== undefined
}
