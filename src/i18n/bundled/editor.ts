import { editor as en } from '../en/editor.ts'
import type { BundledTexts } from '../messages.ts'
import { currentText } from '../text.ts'

/** The editor is part of the page's first load, so its Korean texts come with the Korean catalog instead. */
export const editorText: BundledTexts<typeof en> = {
  en,
  get ko() {
    return currentText().editor ?? en
  },
}

export type EditorText = typeof editorText.ko
