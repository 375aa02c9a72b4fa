// Why a file is left out of the class results, in both languages. A parser's own message is quoted in English.
import type { Localized } from '../../workers/contract/lesson.ts'
import { courseLimits } from '../archive.ts'
import { LessonError } from '../lesson-files.ts'
import { homeworkLimits } from './limits.ts'

const [fileMb, zipMb] = [homeworkLimits.fileBytes / 1e6, courseLimits.totalBytes / 1e6]

const problems = {
  empty: () => ({ en: 'the file is empty', ko: '빈 파일입니다' }),
  'too-large': () => ({
    en: `the file exceeds the limit of ${fileMb} MB`,
    ko: `파일 크기가 ${fileMb} MB 제한을 넘습니다`,
  }),
  'wrong-format': () => ({
    en: 'it is not a hand-in. Students save one with Hand in',
    ko: '제출 파일이 아닙니다. 학생이 제출하기 버튼으로 저장한 파일이 필요합니다',
  }),
  'newer-version': () => ({
    en: 'a newer release of Wheelhouse wrote it. Open it with that release',
    ko: '더 새로운 Wheelhouse 릴리스에서 저장한 파일입니다. 그 릴리스에서 여세요',
  }),
  invalid: (detail) => ({
    en: `${detail}. If it is damaged, ask the student to hand in again`,
    ko: `파일을 읽을 수 없습니다. 손상되었다면 학생에게 다시 제출하도록 요청하세요 (${detail})`,
  }),
  'no-files': () => ({ en: 'it has no files', ko: '안에 파일이 없습니다' }),
  archive: (detail) => ({
    en: `${detail}. Try dropping the hand-ins themselves`,
    ko: `열 수 없거나 ${zipMb} MB 제한을 넘습니다. 안에 든 제출 파일을 직접 끌어다 놓으세요 (${detail})`,
  }),
} satisfies Record<string, (detail: string) => Required<Localized>>

export class HandInError extends LessonError {
  readonly text: Localized

  constructor(file: string, problem: keyof typeof problems, cause?: unknown) {
    const { en, ko } = problems[problem](cause instanceof Error ? cause.message.replace(`${file}: `, '') : '')
    super(file, en)
    this.text = { en: this.message, ko: `${file}: ${ko}` }
  }
}
