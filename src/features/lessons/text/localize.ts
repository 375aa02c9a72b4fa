import { useMemo } from 'react'
import { useLanguage, useRespelling } from '#src/i18n/text.ts'
import { usePreferences } from '#src/state/preferences.ts'
import type { Localized } from '#workers/contract/lesson.ts'

export function localize({ en: english, ko: korean }: Localized): string {
  return (usePreferences.getState().language === 'ko' && korean) || english
}

/** Picks the reader's language from a lesson's text, and falls back to English. */
export function useLocalize(): (text: Localized) => string {
  const language = useLanguage()
  const respell = useRespelling()
  return useMemo(() => (text) => (language === 'ko' && text.ko ? respell(text.ko) : text.en), [language, respell])
}
