// Reads the built-in course with the question and answer of each teaching step.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parse } from 'yaml'
import { lessonsIn, readLessonDirectory, sectionsIn } from '../cli/lessons/lesson-directory.ts'
import type { Section } from '../common/lesson/course.ts'
import { readLesson } from '../common/lesson/read-lesson.ts'
import { stepOfPage } from '../common/lesson/step-number.ts'
import type { Language } from '../src/i18n/language.ts'
import type { Lesson, Localized } from '../workers/contract/lesson.ts'

type Sentence = Readonly<Record<Language, string>>
type StepQuestion = { readonly question: Sentence; readonly answer: Sentence; readonly keywords: string }
type CourseQuestion = StepQuestion & { readonly step: string; readonly stepNumber: number }
/** `questions` are in the order of the steps. Only a teaching lesson has any. */
export type CourseLesson = { readonly lesson: Lesson; readonly questions: readonly CourseQuestion[] }
export type Chapter = Omit<Section, 'lessons'> & { readonly lessons: readonly CourseLesson[] }

const root = fileURLToPath(new URL('../public/lessons', import.meta.url))
/** It lies outside the lessons' directories, so a change affects no revision or digest. */
export const questionsFile = 'questions.yaml'

/** By lesson and by the name of the step. */
export function readQuestions(): Readonly<Record<string, Readonly<Record<string, StepQuestion>>>> {
  return parse(readFileSync(join(root, questionsFile), 'utf8'))
}

/** Without the tasks that appear only in exams. */
export function readCourse(): Chapter[] {
  const questions = readQuestions()
  const sections = sectionsIn(root)
  const lessons = lessonsIn(root, sections).map(({ id, directory }) => {
    const lesson = readLesson(id, readLessonDirectory(directory), 1)
    const own = lesson.pages.flatMap(({ name: step = '' }, page) => {
      const question = questions[id]?.[step]
      return question ? { ...question, step, stepNumber: stepOfPage(lesson, page) } : []
    })
    return { lesson, questions: own }
  })
  return sections.map((section) => ({
    ...section,
    lessons: lessons.splice(0, section.lessons.length).filter(({ lesson }) => lesson.exams.length === 0),
  }))
}

export function inLanguage(text: Localized | undefined, language: Language): string {
  return text?.[language] ?? text?.en ?? ''
}
