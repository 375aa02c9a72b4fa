import { incidents as en } from '../en/incidents.ts'
import { incidents as ko } from '../ko/incidents.ts'
import type { BundledTexts } from '../messages.ts'

export const incidentText: BundledTexts<typeof en> = { en, ko }
