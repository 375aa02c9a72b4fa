// The ranges of an experiment's numbers over seeds, and what they allow to be said.
import type { TrialNumbers } from '#workers/contract/experiment.ts'
import { missingSeeds, type Row } from './trial-rows.ts'

export type Measure = 'failed' | 'seconds' | 'fewestServing' | 'mostExisting' | 'p95Ms' | 'podMinutes'
export type Range = readonly [lowest: number, highest: number]

/** Undefined for a row of which any trial has no numbers: the others alone would flatter it. */
export function rangesOf(rows: readonly Row[], measure: Measure): (Range | undefined)[] {
  const all = rows.map(({ trials }) =>
    trials.flatMap((one) => (one ? [one.outcome.type === 'done' ? one.outcome.numbers : undefined] : [])),
  )
  const longestMs = Math.max(...all.flat().map((one) => one?.spanMs ?? 0))
  return all.map((trials) => {
    const values = trials.map((one) => one && measureOf(one, measure, longestMs))
    return values.length > 0 && values.every((one) => one !== undefined)
      ? [Math.min(...values), Math.max(...values)]
      : undefined
  })
}

/** A trial that has settled keeps its last pods for as long as the longest one runs. */
function measureOf(numbers: TrialNumbers, measure: Measure, longestMs: number): number | undefined {
  if (measure === 'podMinutes')
    return Math.round((numbers.podMs + numbers.lastPods * (longestMs - numbers.spanMs)) / 60_000)
  if (measure === 'seconds') return Math.ceil(numbers.tookMs / 1000)
  return numbers.requests === 0 && measure !== 'mostExisting' ? undefined : numbers[measure]
}

/**
 * The rows whose whole range lies below the user's, and those whose range lies above it. Undefined until every seed has run, and
 * if there is nothing to compare.
 */
export function verdictOf(rows: readonly Row[], measure: Measure): { lower: number[]; higher: number[] } | undefined {
  const [own, ...others] = rangesOf(rows, measure)
  if (!own || !others.some(Boolean) || rows.some((row) => missingSeeds(row).length > 0)) return undefined
  // Three seeds can miss each other by a count or two.
  const isBelow = ([, highest]: Range, [lowest]: Range): boolean => highest + Math.max(1, 0.05 * lowest) < lowest
  const where = (test: (range: Range) => boolean): number[] =>
    others.flatMap((range, index) => (range && test(range) ? index + 1 : []))
  return { lower: where((range) => isBelow(range, own)), higher: where((range) => isBelow(own, range)) }
}

/** Blocks are named by the fields in which they differ from each other. */
export function valueLabels(values: readonly unknown[], words: { absent: string; present: string }): string[] {
  const leavesOf = (value: unknown, key = ''): string[] =>
    typeof value === 'object' && value !== null
      ? Object.entries(value).flatMap(([name, one]) => leavesOf(one, Array.isArray(value) ? key : name))
      : [`${key}: ${value}`]
  const blocks = values.filter((one) => typeof one === 'object').map((one) => leavesOf(one))
  return values.map((value) => {
    if (typeof value !== 'object') return value === undefined ? words.absent : String(value)
    const own = new Set(leavesOf(value).filter((leaf) => !blocks.every((block) => block.includes(leaf))))
    return [...own].slice(0, 2).join(', ') || words.present
  })
}
