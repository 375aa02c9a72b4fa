import { homework as en } from '../../../i18n/en/homework.ts'
import { homework as ko } from '../../../i18n/ko/homework.ts'
import { currentLanguage, useLanguage } from '../../../i18n/text.ts'

export type HomeworkText = typeof en

export function useHomeworkText(): HomeworkText {
  return useLanguage() === 'ko' ? ko : en
}

/** For code outside components. */
export function homeworkText(): HomeworkText {
  return currentLanguage() === 'ko' ? ko : en
}
