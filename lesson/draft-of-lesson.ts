// The inverse of write-lesson.ts: reopens an exported lesson in the authoring dialog.
import type { Lesson, LessonPage } from '../workers/contract/lesson.ts'
import { blocksIn } from './code-blocks.ts'
import type { LessonFiles } from './lesson-files.ts'
import { lessonTopology } from './lesson-topology.ts'
import type { ObjectCheck } from './object-checks.ts'
import { readLesson } from './read-lesson.ts'
import { trafficOf } from './run-actions.ts'
import { commandAction, type DraftAction, type LessonDraft, type StepDraft, writeLesson } from './write-lesson.ts'

/** Undefined if writing the draft again would lose something, such as a hint or a translation that was added by hand. */
export function draftOfLesson(files: LessonFiles): LessonDraft | undefined {
  const lesson = readLesson('', files, 1)
  const { pages } = lesson
  const steps = pages.map(stepOf)
  const setUp = pages[0]?.setUp[0]?.text.replace(/\nsleep 15\n$/, '')
  const draft: LessonDraft = {
    title: lesson.title.en,
    description: lesson.description.en,
    topology: lessonTopology(lesson.cluster),
    steps: steps.map(({ step }) => step),
    actions: [
      ...(setUp === undefined ? [] : [commandAction(setUp, 'set-up')]),
      ...trafficActions(pages),
      ...steps.flatMap(({ commands }, index) => commands.map((command) => commandAction(command, index))),
    ],
  }
  // Another seed exposes variables, whose values the draft would freeze.
  const [original, written] = [files, writeLesson(draft)].map((one) => contentOf(readLesson('', one, 2)))
  return original === written ? draft : undefined
}

function stepOf(page: LessonPage): { readonly step: StepDraft; readonly commands: readonly string[] } {
  const { prediction, solution } = page
  const blocks = blocksIn(page.text.en).filter(({ isInline }) => !isInline)
  const codes = blocks.map(({ code }) => code)
  // The instructions may have code blocks of their own before those of the solution.
  const first = codes.findIndex((_, index) => codes.slice(index).join('\n').trim() === solution?.trim())
  const shown = first < 0 ? [] : codes.slice(first)
  const ending = shown.map((command) => `\`\`\`\n${command}\n\`\`\`{{exec}}`).join('\n\n')
  const text = page.text.en.trimEnd()
  const showsCommands = solution === undefined || (first >= 0 && text.endsWith(ending))
  const instructions = showsCommands ? text.slice(0, text.length - ending.length) : text
  return {
    commands: showsCommands ? shown : [solution.trimEnd()],
    step: {
      title: page.title?.en ?? '',
      text: instructions.replace(/\s*(<!-- predict -->\s*)?$/, ''),
      notes: page.notes?.en.trimEnd() ?? '',
      showsCommands,
      checks: checksOf(page.verify?.text ?? ''),
      view: page.view,
      prediction: prediction && {
        question: prediction.question.en,
        choices: prediction.choices.map(({ en }, index) => ({ text: en, reply: prediction.replies[index]?.en ?? '' })),
        answer: prediction.answers[0],
      },
    },
  }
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
  return JSON.stringify({ ...lesson, repeatsChecks: true }, (key, value: unknown) => {
    if (key === 'name' || key === 'directory') return undefined
    return typeof value === 'string' ? value.replace(/\n+/g, '\n').trim() : value
  })
}
