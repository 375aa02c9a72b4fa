// Derives a talk from a lesson. Each slide has one short text; what is longer takes more slides.
import type { Lesson, LessonFile, LessonPage, Localized, Quiz } from '../../workers/contract/lesson.ts'
import { isExecutable } from '../code-blocks.ts'
import { applyCommand, markedLines } from '../editor-file.ts'
import { splitAtPrediction } from '../quiz.ts'
import { abridgeScript } from './abridge-script.ts'
import { commandStarts } from './command-starts.ts'
import { splitText } from './split-text.ts'

export type SlideType =
  | 'title'
  | 'problem'
  | 'question'
  | 'change'
  | 'run'
  | 'event'
  | 'answer'
  | 'explanation'
  | 'recap'

export type SlideCode = {
  readonly type: 'command' | 'manifest' | 'listing'
  readonly lines: readonly string[]
  /** For each line, whether it gets a prompt. */
  readonly prompts: readonly boolean[]
}

export type Slide = {
  /** The index of the lesson's page. */
  readonly page: number
  readonly type: SlideType
  /** Markdown. */
  readonly text: string
  readonly code?: SlideCode
  /** The prediction or quiz that the slide asks or answers. */
  readonly quiz?: Quiz
  /** The slide shows this one of `count` equal parts of the run's commands, with their output. */
  readonly output?: { readonly part: number; readonly count: number }
}

type Draft = Omit<Slide, 'page'>
type Localize = (text: Localized) => string

/** Widths are in Latin letters. The recap has the whole stage, and a manifest has two columns. */
export const slideLimits = { text: 180, recap: 480, codeColumns: 100, codeRows: 6, manifestRows: 12 } as const

/** A run of more commands has no room for their output, which follows on slides of its own. */
const commandsPerSlide = { run: 4, output: 2 }

export function talkSlides(lesson: Lesson, language: 'en' | 'ko'): Slide[] {
  const localize: Localize = (text) => text[language] || text.en
  const [description = '', ...rest] = textsOf(localize(lesson.description))
  return [
    ...[description, ...rest].map((text): Slide => ({ page: 0, type: 'title', text })),
    ...lesson.pages.flatMap((page, index) => {
      const title = localize(page.title ?? lesson.title)
      const drafts =
        page.type === 'finish' ? recapSlides(page, localize) : stepSlides(page, scriptOf(lesson, page), localize)
      // A page without text still opens, and a command without a sentence stands under the page's title.
      return (drafts.length > 0 ? drafts : [{ type: 'problem', text: '' } as const]).map((draft) => ({
        ...draft,
        text: draft.text || title,
        page: index,
      }))
    }),
  ]
}

/** An introduction may share its file with a step. The commands in it are then that step's. */
function scriptOf({ pages }: Lesson, page: LessonPage): string | undefined {
  const isRepeated =
    page.type === 'intro' &&
    page.text.en !== '' &&
    pages.some(({ type, text }) => type === 'step' && text.en === page.text.en)
  return isRepeated ? undefined : (page.solution ?? page.commands)
}

function stepSlides(page: LessonPage, solution: string | undefined, localize: Localize): Draft[] {
  const { prediction, file } = page
  const [before, after] = splitAtPrediction(page.text)
  const marked = file ? excerpts(file.text, markedLines(file.text, file.marks)) : []
  const withManifest = (draft: Draft): Draft => (draft.code || !marked[0] ? draft : { ...draft, code: marked[0] })
  const opening = [
    ...textSlides('problem', localize(before)).map(withManifest),
    ...(prediction ? questionSlides(prediction, localize) : []),
    ...textSlides(prediction ? 'change' : 'problem', localize(after)).map(withManifest),
  ]
  const shown = opening.flatMap(({ code }) => code ?? [])
  const shownCommands = shown.flatMap(({ type, lines }) => (type === 'command' ? lines : []))
  const commands = solution === undefined ? [] : abridgeScript(solution).trimEnd().split('\n')
  const needsSlide = (line: string): boolean =>
    !/^sleep \d+$/.test(line) &&
    line !== (file && applyCommand(file.name)) &&
    !shownCommands.includes(line) &&
    !opening.some(({ text }) => text.includes(`\`${line}\``))
  const isApplyOnly = file !== undefined && page.commands === undefined && commands.length === 1
  const unseen = [
    ...(file?.solution === undefined ? marked.filter((code) => !shown.includes(code)) : editedLines(file)),
    ...(isApplyOnly || !commands.some(needsSlide) ? [] : codeParts('command', commands)),
  ]
  // A sentence after the last command says what to watch, so it belongs above the run.
  const last = opening.at(-1)
  const followsCommand = opening.at(-2)?.code?.type === 'command' && last !== undefined && isCaption(last, opening)
  const caption = followsCommand && solution !== undefined && unseen.length === 0 ? opening.pop() : undefined
  return [
    ...opening,
    ...unseen.map((code): Draft => ({ type: 'change', text: '', code })),
    ...(solution === undefined ? [] : [{ type: 'run', text: caption?.text ?? '' } as const]),
    ...(solution !== undefined && page.moment ? [{ type: 'event', text: '' } as const] : []),
    ...outputSlides(commands),
    ...(prediction ? answerSlides(prediction, localize) : []),
    ...page.quizzes.flatMap((quiz) => [...questionSlides(quiz, localize), ...answerSlides(quiz, localize)]),
    ...textSlides('explanation', page.explanation ? localize(page.explanation) : ''),
  ]
}

/** Plain text, at most with a manifest that another slide shows too. */
function isCaption(draft: Draft, drafts: readonly Draft[]): boolean {
  const hasOwnCode = draft.code && !drafts.some((other) => other !== draft && other.code === draft.code)
  return !draft.quiz && !hasOwnCode && !/!\[|<img\b|^(-|\d+\.) /m.test(draft.text)
}

function outputSlides(lines: readonly string[]): Draft[] {
  const commands = commandStarts(lines).filter(Boolean).length
  const count = commands > commandsPerSlide.run ? Math.ceil(commands / commandsPerSlide.output) : 0
  return Array.from({ length: count }, (_, part) => ({ type: 'explanation', text: '', output: { part, count } }))
}

function recapSlides(page: LessonPage, localize: Localize): Draft[] {
  return textSlides('recap', localize(page.text), slideLimits.recap)
}

/** The sentences that lead up to a long question come before it. */
function questionSlides(quiz: Quiz, localize: Localize): Draft[] {
  const slides = textSlides('problem', localize(quiz.question))
  const last = slides.at(-1)
  return [...(last?.code ? slides : slides.slice(0, -1)), { type: 'question', text: last?.text ?? '', quiz }]
}

function answerSlides(quiz: Quiz, localize: Localize): Draft[] {
  const reasons = [...quiz.answers.map((answer) => quiz.replies[answer]), quiz.explanation]
  const slides = reasons.flatMap((text) => (text ? textSlides('explanation', localize(text)) : []))
  const first = slides[0]?.code ? undefined : slides[0]
  const text = first?.text ?? textsOf(localize(quiz.question)).at(-1) ?? ''
  return [{ type: 'answer', text, quiz }, ...slides.slice(first ? 1 : 0)]
}

function textSlides(type: SlideType, markdown: string, maxWidth: number = slideLimits.text): Draft[] {
  const slides: Draft[] = []
  for (const { text, block } of splitText(markdown, maxWidth)) {
    if (!block) {
      slides.push({ type, text })
      continue
    }
    const codeType = isExecutable(block) ? 'command' : /^ya?ml$/i.test(block.language) ? 'manifest' : 'listing'
    // Commands with no sentence between them share a slide, unless it begins in the middle of one.
    const last = slides.at(-1)?.code
    const canShare = text === '' && last?.type === codeType && (codeType !== 'command' || last.prompts[0])
    const previous = canShare ? slides.pop() : undefined
    const lines = [...(previous?.code?.lines ?? []), ...abridgeScript(block.code).split('\n')]
    for (const code of codeParts(codeType, lines)) slides.push({ type, text: previous?.text ?? text, code })
  }
  return slides
}

function textsOf(markdown: string): string[] {
  return splitText(markdown, slideLimits.text).map(({ text }) => text)
}

/** The lines of the solution that the original lacks, each with the lines nested below it. */
function editedLines({ text, solution = text }: LessonFile): SlideCode[] {
  const original = text.split('\n')
  const lines = solution.split('\n')
  const numbers: number[] = []
  let addedIndent = Number.POSITIVE_INFINITY
  for (const [index, line] of lines.entries()) {
    const isNested = indentOf(line) > addedIndent
    const known = isNested ? -1 : original.indexOf(line)
    if (known >= 0) original.splice(known, 1)
    else if (line.trim() !== '') numbers.push(index + 1)
    if (!isNested) addedIndent = known < 0 ? indentOf(line) : Number.POSITIVE_INFINITY
  }
  return excerpts(solution, numbers)
}

function indentOf(line: string): number {
  return line.search(/\S|$/)
}

/** Without its own parent, a line would seem to belong to the line that is shown above it. */
function withParents(lines: readonly string[], numbers: readonly number[]): number[] {
  const filled = numbers.filter((number) => lines[number - 1]?.trim())
  const outermost = Math.min(...filled.map((number) => indentOf(lines[number - 1] ?? '')))
  const pathTo = (number: number): number[] => {
    const indent = indentOf(lines[number - 1] ?? '')
    const parent = lines.slice(0, number).findLastIndex((line) => /^\s*[^\s#]/.test(line) && indentOf(line) < indent)
    return indent > outermost && parent >= 0 ? [...pathTo(parent + 1), number] : [number]
  }
  return filled.flatMap(pathTo)
}

/** The numbered lines and their parents, without the indentation that all of them have. */
function excerpts(text: string, numbers: readonly number[]): SlideCode[] {
  const all = text.split('\n')
  const shown = withParents(all, numbers)
  const lines = all.filter((_, index) => shown.includes(index + 1))
  const indent = Math.min(...lines.map((line) => line.search(/\S/)))
  return codeParts(
    'manifest',
    lines.map((line) => line.slice(indent)),
  )
}

function codeParts(type: SlideCode['type'], lines: readonly string[]): SlideCode[] {
  const isNarrow = type === 'manifest' && lines.every(({ length }) => length < slideLimits.codeColumns / 2)
  const maxRows = isNarrow ? slideLimits.manifestRows : slideLimits.codeRows
  const parts: string[][] = []
  for (const line of lines) {
    const last = parts.at(-1)
    if (last && rowCount([...last, line]) <= maxRows) last.push(line)
    else parts.push([line])
  }
  const prompts = type === 'command' ? commandStarts(lines) : []
  return parts.map((part) => ({ type, lines: part, prompts: prompts.splice(0, part.length) }))
}

/** The rows that lines take on the stage, where long ones wrap. */
export function rowCount(lines: readonly string[]): number {
  return lines.reduce((sum, { length }) => sum + Math.max(1, Math.ceil(length / slideLimits.codeColumns)), 0)
}
