import { chaos as en } from '../en/chaos.ts'
import { chaos as ko } from '../ko/chaos.ts'
import type { BundledTexts } from '../messages.ts'

export const chaosText: BundledTexts<typeof en> = { en, ko }
