import { machine as en } from '../en/machine.ts'
import { machine as ko } from '../ko/machine.ts'
import type { BundledTexts } from '../messages.ts'

export const machineText: BundledTexts<typeof en> = { en, ko }
