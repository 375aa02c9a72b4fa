// Sentences of the worker, which come in both languages with names between backticks.
import type { Sentence } from '#workers/contract/problems.ts'
import { useLanguage } from '../../i18n/text.ts'

/** For places that show plain text. */
export function usePlainSentence(): (...sentences: readonly (Sentence | undefined)[]) => string {
  const language = useLanguage()
  return (...sentences) =>
    sentences.flatMap((sentence) => (sentence ? sentence[language].replaceAll('`', '') : [])).join(' ')
}
