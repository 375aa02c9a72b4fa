// The hints that kubectl prints below its error for a manifest with a mistake.
import type { MistakeCause } from '#workers/contract/documents.ts'
import { findMistakes } from './mistakes.ts'

const explanations: Readonly<Record<MistakeCause, string>> = {
  fence: 'is a Markdown code fence; delete it',
  comment: 'is a // comment; start it with #, or delete it',
  template: 'has {{ }} template syntax; render the chart with "helm template", or replace it with a value',
  space: 'has a non-breaking or invisible space; replace it with an ordinary one',
  tab: 'is indented with a tab; use spaces',
  quotes: 'has typographic quotes; use straight ones',
  colon: 'needs a space after the colon',
}

/** One line for each cause, at its first occurrence. */
export function describeMistakes(source: string, file: string): string[] {
  const firsts = new Map(
    findMistakes(source)
      .toReversed()
      .map(({ cause, line }) => [cause, line]),
  )
  return [...firsts]
    .sort(([, a], [, b]) => a - b)
    .map(([cause, line]) => `hint: line ${line} of ${file} ${explanations[cause]}`)
}
