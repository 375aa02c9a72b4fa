import { useMemo } from 'react'
import { type Translated, useLanguage, useRespelling } from '../../../i18n/text.ts'

/** A view's texts load with it, in both languages. */
export type ViewTexts<T> = { readonly en: T; readonly ko: Translated<T> }

export function useViewText<T>(texts: ViewTexts<T>): Translated<T> {
  const language = useLanguage()
  const respell = useRespelling()
  return useMemo(() => respell(texts[language] as Translated<T>), [texts, language, respell])
}
