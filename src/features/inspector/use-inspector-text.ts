import { inspector as en } from '../../i18n/en/inspector.ts'
import { inspector as ko } from '../../i18n/ko/inspector.ts'
import type { Translated } from '../../i18n/text.ts'
import { useBundledText } from '../../i18n/use-bundled-text.ts'

const texts = { en, ko }

/** These texts load with the panel, not with the page. */
export function useInspectorText(): Translated<typeof en> {
  return useBundledText(texts)
}
