import { useMemo } from 'react'
import { type Translated, useLanguage, useRespelling } from './text.ts'

/** Texts that load with their view or panel, in both languages. */
export type BundledTexts<T> = { readonly en: T; readonly ko: Translated<T> }

export function useBundledText<T>(texts: BundledTexts<T>): Translated<T> {
  const language = useLanguage()
  const respell = useRespelling()
  return useMemo(() => respell(texts[language] as Translated<T>), [texts, language, respell])
}
