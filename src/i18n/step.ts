import type { Fact } from '../../workers/contract/causes.ts'

export type Values = Fact['values']
/** The wording of a story's step: its line in the list, and its caption. */
export type Step = { readonly title: string; readonly text: (v: Values) => string }

export const step = (title: string, text: Step['text']): Step => ({ title, text })

/** The phrase for a value, or `otherwise`. */
export function pick(value: unknown, phrases: Readonly<Record<string, string>>, otherwise = ''): string {
  return Object.hasOwn(phrases, String(value)) ? (phrases[String(value)] ?? otherwise) : otherwise
}
