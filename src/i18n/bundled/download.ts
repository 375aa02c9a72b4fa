import { download as en } from '../en/download.ts'
import { download as ko } from '../ko/download.ts'
import type { BundledTexts } from '../messages.ts'

export const downloadText: BundledTexts<typeof en> = { en, ko }
