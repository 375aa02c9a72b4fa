import { objects as en } from '../../i18n/en/objects.ts'
import { objects as ko } from '../../i18n/ko/objects.ts'
import type { Translated } from '../../i18n/text.ts'
import { useBundledText } from '../../i18n/use-bundled-text.ts'

const texts = { en, ko }

/** These texts load with the panel, not with the page. */
export function useObjectsText(): Translated<typeof en> {
  return useBundledText(texts)
}
