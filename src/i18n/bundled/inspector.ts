import { inspector as en } from '../en/inspector.ts'
import { inspector as ko } from '../ko/inspector.ts'
import type { BundledTexts } from '../messages.ts'

export const inspectorText: BundledTexts<typeof en> = { en, ko }
