import { help as en } from '../en/help.ts'
import { help as ko } from '../ko/help.ts'
import type { BundledTexts } from '../messages.ts'

export const helpText: BundledTexts<typeof en> = { en, ko }
