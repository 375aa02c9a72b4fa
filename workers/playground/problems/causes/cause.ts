import type { Sentence } from '../../../contract/problems.ts'

/** One row of the table of causes. `Parameters` is what a detector has found out, as typed values. */
export type Cause<Parameters> = {
  /** Its line in the manual. */
  readonly summary: string
  readonly title: (parameters: Parameters) => Sentence
  /** What would fix it. */
  readonly advice?: (parameters: Parameters) => Sentence | undefined
}

export function defineCause<Parameters = Record<string, never>>(cause: Cause<Parameters>): Cause<Parameters> {
  return cause
}
