// Plays a lesson from start to end as a learner who follows its solutions.
import { lessonRecording } from '../../lesson/lesson-topology.ts'
import { isCorrect, repeatedChoice } from '../../lesson/quiz.ts'
import type { Downloader } from '../contract/download.ts'
import type { CheckResult, Lesson, LessonPage } from '../contract/lesson.ts'
import type { Surroundings } from '../playground/playback/timekeeper.ts'
import { Playground } from '../playground/playground.ts'
import { checkPage } from './check-page.ts'
import { advance } from './hidden-script.ts'
import { setUpPage } from './set-up-page.ts'
import { Typist } from './typist.ts'
import { collectNeeds } from './unsupported.ts'

export type LessonReport = {
  readonly id: string
  readonly setupOk: boolean
  /** Null if the lesson has no quiz, and no check that can run here. */
  readonly failsBefore: boolean | null
  /** Null if there is nothing to pass, no solution, or a check that cannot run here. */
  readonly passesAfter: boolean | null
  /** Why the lesson fails its test; empty if it passes. */
  readonly problems: readonly string[]
  /** The learner's terminal. */
  readonly transcript: string
}

type Platform = Omit<Surroundings, 'fail'> & { readonly downloader?: Downloader | undefined }
type Attempt = { readonly playground: Playground; readonly typist: Typist; readonly lesson: Lesson }

/** A fault that heals by itself in this time is no task. */
const readingMs = 10_000
const patienceMs = 126_000

export async function testLesson(lesson: Lesson, platform: Platform): Promise<LessonReport> {
  const attempt = await begin(lesson, platform)
  const { playground, typist } = attempt
  const problems: string[] = []
  const before: boolean[] = []
  const after: (boolean | null)[] = []
  let setupOk = true
  for (const [index, page] of lesson.pages.entries()) {
    const name = nameOf(lesson, page)
    const setUpProblems = await enter(attempt, index)
    setupOk &&= setUpProblems.length === 0
    problems.push(...setUpProblems)
    for (const quiz of page.quizzes) {
      before.push(!isCorrect(quiz, []))
      const repeated = repeatedChoice(quiz)
      if (repeated !== undefined)
        problems.push(`${name}: the quiz has "${repeated}" as a correct and as a wrong choice`)
      after.push(repeated === undefined)
    }
    // A step may take the one before for granted, as when it deletes what that one created.
    if (page.verify && after.every(Boolean)) {
      await advance(playground, readingMs)
      const { isPassed, score, needs } = await checkPage(playground, lesson, index, 0)
      if (!needs) before.push(!isPassed)
      if (needs) problems.push(cannotCheck(name, needs))
      else if (isPassed) problems.push(`${name}: the check passes before the solution`)
      else if (lesson.domain && score > 0)
        problems.push(`${name}: doing nothing earns credit. Give conditions that already hold the weight 0`)
    }
    const { editorsOpened } = typist
    const lines = await solve(attempt, page)
    if (lesson.isNative) problems.push(...lines.map((line) => `${name}: ${line}`))
    if (!page.verify) continue
    const result = (page.solution ?? page.commands) && (await checkPage(playground, lesson, index, patienceMs))
    // The commands in an imported text may be only examples, and its solution may describe an edit in prose.
    const isComplete = page.solution !== undefined && (lesson.isNative || typist.editorsOpened === editorsOpened)
    const isSolved = result && (result.isPassed || (isComplete && !result.needs)) ? result.isPassed : null
    if (result !== '' && result?.needs) problems.push(cannotCheck(name, result.needs))
    after.push(isSolved)
    if (result && isSolved === false)
      problems.push(`${name}: the check fails after the solution: ${unmet(result)}`, ...(lesson.isNative ? [] : lines))
  }
  problems.push(...(await testWrongSolutions(lesson, platform)))
  return {
    id: lesson.id,
    setupOk,
    failsBefore: before.length === 0 ? null : before.every(Boolean),
    passesAfter: after.includes(false) ? false : after.length === 0 || after.includes(null) ? null : true,
    problems: [...new Set(problems)],
    transcript: typist.transcript,
  }
}

async function testWrongSolutions(lesson: Lesson, platform: Platform): Promise<string[]> {
  const problems: string[] = []
  for (const [index, page] of lesson.pages.entries()) {
    if (!page.verify) continue
    if (lesson.domain && page.wrong.length === 0)
      problems.push(`${nameOf(lesson, page)}: an exam task needs a wrong solution`)
    for (const wrong of page.wrong) {
      const attempt = await begin(lesson, platform)
      for (const [earlier, one] of lesson.pages.slice(0, index).entries()) {
        await enter(attempt, earlier)
        await solve(attempt, one)
        if (one.verify) await checkPage(attempt.playground, lesson, earlier, patienceMs)
      }
      await enter(attempt, index)
      problems.push(...(await type(attempt, wrong.text)).map((line) => `${wrong.name}: ${line}`))
      await advance(attempt.playground, 30_000)
      if ((await checkPage(attempt.playground, lesson, index, 0)).isPassed)
        problems.push(`${wrong.name}: the check accepts this wrong solution`)
    }
  }
  return problems
}

async function begin(lesson: Lesson, platform: Platform): Promise<Attempt> {
  // A paused playground fails only inside a call, which then rejects too.
  const playground = new Playground({ ...platform, fail: () => undefined })
  const typist = new Typist(playground, lesson)
  await playground.start(lessonRecording(lesson), ({ terminal }) => typist.follow(terminal), platform.downloader)
  return { playground, typist, lesson }
}

/** Sets a page up and returns its problems. */
async function enter(attempt: Attempt, index: number): Promise<string[]> {
  const { problems } = await setUpPage(attempt.playground, attempt.lesson, index)
  const lines = await type(attempt, attempt.lesson.pages[index]?.foreground)
  return [
    ...problems.map(({ script, message }) => `${script}: ${message}`),
    ...lines.map((line) => `foreground: ${line}`),
  ]
}

function solve(attempt: Attempt, page: LessonPage): Promise<string[]> {
  // An introduction may share its file with a step. The solution in it is then that step's.
  const isRepeated =
    page.type === 'intro' &&
    attempt.lesson.pages.some(({ verify, text }) => verify && !page.verify && text.en === page.text.en)
  return type(attempt, isRepeated ? undefined : (page.solution ?? page.commands))
}

/** Returns the messages about what is unsupported. */
async function type({ playground, typist, lesson }: Attempt, script: string | undefined): Promise<string[]> {
  if (script === undefined) return []
  const { needs } = await collectNeeds(playground, () => typist.type(script))
  // A lesson may show an error on purpose, and says so by quoting it.
  const quoted = lesson.pages.map(({ text, explanation }) => `${text.en}${explanation?.en ?? ''}`).join()
  return needs
    .map(({ message }) => message)
    .filter((line) => !quoted.includes(line.replace(/^-?bash: (line \d+: )?/, '')))
}

function cannotCheck(name: string, needs: readonly string[]): string {
  return `${name}: cannot be checked here: it needs ${needs.join(', ')}`
}

function nameOf({ pages }: Lesson, page: LessonPage): string {
  return page.type === 'step' ? `step ${pages.filter(({ type }) => type === 'step').indexOf(page) + 1}` : page.type
}

function unmet({ conditions, detail }: CheckResult): string {
  return detail || conditions.flatMap(({ isMet, text }) => (isMet ? [] : [text.en])).join('; ')
}
