import { machine as en } from '../../i18n/en/machine.ts'
import { machine as ko } from '../../i18n/ko/machine.ts'
import type { Translated } from '../../i18n/text.ts'
import { useBundledText } from '../../i18n/use-bundled-text.ts'

const texts = { en, ko }

/** These texts load with the panel, not with the page. */
export function useMachineText(): Translated<typeof en> {
  return useBundledText(texts)
}
