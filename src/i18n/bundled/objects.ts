import { objects as en } from '../en/objects.ts'
import { objects as ko } from '../ko/objects.ts'
import type { BundledTexts } from '../messages.ts'

export const objectsText: BundledTexts<typeof en> = { en, ko }
