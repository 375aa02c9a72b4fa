import { preferences as en } from '../en/preferences.ts'
import { preferences as ko } from '../ko/preferences.ts'
import type { BundledTexts } from '../messages.ts'

export const preferencesText: BundledTexts<typeof en> = { en, ko }
