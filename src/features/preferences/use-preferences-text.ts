import { preferences as en } from '../../i18n/en/preferences.ts'
import { preferences as ko } from '../../i18n/ko/preferences.ts'
import type { Translated } from '../../i18n/text.ts'
import { useBundledText } from '../../i18n/use-bundled-text.ts'

const texts = { en, ko }

/** These texts load with the dialog, not with the page. */
export function usePreferencesText(): Translated<typeof en> {
  return useBundledText(texts)
}
