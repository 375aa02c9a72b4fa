import { lessons as en } from '../en/lessons.ts'
import { lessons as ko } from '../ko/lessons.ts'
import type { BundledTexts } from '../messages.ts'

export type LessonText = typeof en

export const lessonText: BundledTexts<typeof en> = { en, ko }
