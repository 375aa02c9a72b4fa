import { useMemo } from 'react'
import { help as en } from '../../i18n/en/help.ts'
import { help as ko } from '../../i18n/ko/help.ts'
import { type Translated, useLanguage, useRespelling } from '../../i18n/text.ts'

/** These texts load with the dialog, and not with the page. */
export function useHelpText(): Translated<typeof en> {
  const language = useLanguage()
  const respell = useRespelling()
  return useMemo(() => respell(language === 'ko' ? ko : en), [language, respell])
}
