import { lessons as en } from '../en/lessons.ts'
import { lessons as ko } from '../ko/lessons.ts'
import type { BundledTexts, Translated } from '../messages.ts'

export type LessonLabels = Translated<typeof en>

export const lessonText: BundledTexts<typeof en> = { en, ko }
