import type { TrialResult } from '#workers/contract/experiment.ts'

export const seedCount = 3

/** `trials` has the results that have arrived, by the offset of their seed. */
export type Row = { readonly value: unknown; readonly trials: readonly (TrialResult | undefined)[] }

/** A value that could not be run needs no other seed. */
export function missingSeeds({ trials }: Row): number[] {
  if (/failed|unused/.test(trials[0]?.outcome.type ?? '')) return []
  return Array.from({ length: seedCount }, (_, offset) => offset).filter((offset) => !trials[offset])
}
