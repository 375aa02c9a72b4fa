// The inverse of write-lesson.ts: reopens an exported lesson in the authoring dialog.
import type { ObjectCheck } from '../../workers/contract/authoring.ts'
import type { Lesson, LessonPage } from '../../workers/contract/lesson.ts'
import { blocksIn } from './code-blocks.ts'
import type { LessonFiles } from './lesson-files.ts'
import { lessonTopology } from './lesson-topology.ts'
import { readLesson } from './read-lesson.ts'
import { trafficOf } from './run-actions.ts'
import { commandAction, type DraftAction, type LessonDraft, type StepDraft, writeLesson } from './write-lesson.ts'

/** Undefined if writing the draft again would lose something, such as a hint or a translation that was added by hand. */
export function draftOfLesson(files: LessonFiles): LessonDraft | undefined {
  const lesson = readLesson('', files, 1)
  const pages = lesson.pages.filter(({ type }) => type !== 'finish')
  const steps = pages.map(stepOf)
  const setUp = pages[0]?.setUp[0]?.text.replace(/\nsleep 15\n$/, '')
  const draft: LessonDraft = {
    title: lesson.title.en,
    description: lesson.description.en,
    recap: lesson.pages.find(({ type }) => type === 'finish')?.text.en.trimEnd(),
    topology: lessonTopology(lesson.cluster),
    steps: steps.map(({ step }) => step),
    actions: [
      ...(setUp === undefined ? [] : [commandAction(setUp, 'set-up')]),
      ...trafficActions(pages),
      ...steps.flatMap(({ actions }) => actions),
    ],
  }
  // Another seed exposes variables, whose values the draft would freeze.
  const [original, written] = [files, writeLesson(draft)].map((one) => contentOf(readLesson('', one, 2)))
  return original === written ? draft : undefined
}

function stepOf(
  page: LessonPage,
  index: number,
): { readonly step: StepDraft; readonly actions: readonly DraftAction[] } {
  const { prediction, solution, expectation } = page
  const blocks = blocksIn(page.text.en).filter(({ isInline }) => !isInline)
  const codes = blocks.map(({ code }) => code)
  // The instructions may have code blocks of their own before those of the solution.
  const pauses = codes.map((_, at) => pausesIn(solution ?? '', codes.slice(at)))
  const first = pauses.findIndex(Boolean)
  const shown = first < 0 ? [] : codes.slice(first)
  const ending = shown.map((command) => `\`\`\`\n${command}\n\`\`\`{{exec}}`).join('\n\n')
  const text = page.text.en.trimEnd()
  const showsCommands = solution === undefined || (first >= 0 && text.endsWith(ending))
  const instructions = showsCommands ? text.slice(0, text.length - ending.length) : text
  return {
    actions: showsCommands
      ? shown.map((command, at) => ({ ...commandAction(command, index), pauseSeconds: pauses[first]?.[at] }))
      : [commandAction(solution.trimEnd(), index)],
    step: {
      title: page.title?.en ?? '',
      text: instructions.replace(/\s*(<!-- predict -->\s*)?$/, ''),
      notes: page.notes?.en.trimEnd() ?? '',
      showsCommands,
      checks: checksOf(page.verify?.text ?? ''),
      view: page.view,
      focus: page.focus.join(', ') || undefined,
      explanation: page.explanation?.en.trimEnd(),
      expect: expectation && {
        problems: expectation.problems,
        seconds: expectation.waitMs && expectation.waitMs / 1000,
      },
      prediction: prediction && {
        question: prediction.question.en,
        choices: prediction.choices.map(({ en }, at) => ({ text: en, reply: prediction.replies[at]?.en ?? '' })),
        answer: prediction.answers[0],
      },
    },
  }
}

/** The seconds of `sleep` after each command, or undefined if the script has anything else. */
function pausesIn(script: string, commands: readonly string[]): number[] | undefined {
  let rest = `${script.trim()}\n`
  const pauses: number[] = []
  for (const [index, command] of commands.entries()) {
    if (!rest.startsWith(command.trim())) return undefined
    rest = rest.slice(command.trim().length).trimStart()
    const [line = '', seconds = '0'] = /^sleep (\d+)\n/.exec(rest) ?? []
    const isShown = line.trim() === commands[index + 1]?.trim() && !rest.startsWith(line + line)
    pauses.push(isShown ? 0 : Number(seconds))
    if (!isShown) rest = rest.slice(line.length).trimStart()
  }
  return rest === '' ? pauses : undefined
}

function checksOf(script: string): ObjectCheck[] {
  return [...script.matchAll(/([\s\S]*?)\n(check|eventually) (.*)\n/g)].map(([, command = '', type, labels = '']) => {
    const words = labels.match(/(?:'[^']*'|\\'|[^\s'])+/g) ?? []
    const [en = '', ko] = words.map((word) => word.replace(/'([^']*)'|\\(')/g, '$1$2'))
    return { command, text: { en, ...(ko && { ko }) }, isEventual: type === 'eventually' }
  })
}

/** Traffic that a step no longer has is stopped in the step before. */
function trafficActions(pages: readonly LessonPage[]): DraftAction[] {
  return pages.flatMap(({ traffic }, index) => {
    const before = pages.slice(0, index).findLast((page) => page.traffic)?.traffic ?? []
    const stopped = traffic ? before.filter(({ target }) => !traffic.some((flow) => flow.target === target)) : []
    return [
      ...stopped.map((flow) => [{ ...flow, perSecond: 0 }, index - 1] as const),
      ...(traffic ?? []).map((flow) => [flow, index] as const),
    ].map(([flow, step]): DraftAction => {
      const change = trafficOf(flow)
      const action = { ...commandAction(JSON.stringify(change), step), typed: undefined, scripted: undefined }
      return change ? { ...action, traffic: change } : action
    })
  })
}

/** Without file names and blank space. Earlier releases did not write the key that makes checks repeat. */
function contentOf(lesson: Lesson): string {
  const stepNames = lesson.pages.map(({ name }) => name)
  return JSON.stringify({ ...lesson, stepNames, repeatsChecks: true }, (key, value: unknown) => {
    if (key === 'name' || key === 'directory') return undefined
    return typeof value === 'string' ? value.replace(/\n+/g, '\n').trim() : value
  })
}
