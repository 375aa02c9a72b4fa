import { homework as en } from '../en/homework.ts'
import { homework as ko } from '../ko/homework.ts'
import type { BundledTexts } from '../messages.ts'

export type HomeworkText = typeof en

export const homeworkText: BundledTexts<typeof en> = { en, ko }
