import { editor as en } from '../en/editor.ts'
import { editor as ko } from '../ko/editor.ts'
import type { BundledTexts } from '../messages.ts'

export const editorText: BundledTexts<typeof en> = { en, ko }

export type EditorText = typeof editorText.ko
