// Keeps the editor's text and the file on the lesson's machine the same.

import { applyCommand, markedLines } from '#lesson/editor-file.ts'
import type { Attempt } from '#lesson/engine/attempt.ts'
import { isProgram } from '#lesson/file-language.ts'
import { keepRun, lessonApi, machineDetails } from '#src/bridge/commands.ts'
import { typeOnLessonMachine } from '#src/state/input/command-request.ts'
import { hideStepFile, showStepFile } from '#src/state/lessons/lesson.ts'
import { connectLessonFile, keepReplacedText, loadLessonFile, useLessonFile } from '#src/state/lessons/lesson-file.ts'
import { changeWorkspace, useWorkspace } from '#src/state/workspace.ts'
import type { Lesson, LessonFile } from '#workers/contract/lesson.ts'
import { reportFailure, returnToPresent } from './run-control.ts'
import { changeDraft, closeDraft, draftKey, loadDraft } from './step-draft.ts'

let open: { readonly file: LessonFile; readonly key: string; savedText: string } | undefined
let saving: Promise<void> = Promise.resolve()

useLessonFile.subscribe(({ text }, before) => {
  if (open && text !== before.text)
    changeDraft(open.key, { text: text === open.savedText ? undefined : text, base: open.savedText, status: 'typed' })
})

export function openFile(lesson: Lesson, attempt: Attempt, file: LessonFile): void {
  const own = { file, key: draftKey(attempt), savedText: file.text }
  const draft = loadDraft(own.key)
  const { login } = lesson.cluster
  const isSaved = (): boolean => open !== own || useLessonFile.getState().text === own.savedText
  const write = async (): Promise<void> => {
    if (isSaved()) return
    const { text } = useLessonFile.getState()
    await returnToPresent()
    await lessonApi().writeLessonFile(lesson, file.name, text)
    own.savedText = text
    // A hidden script would otherwise wait for the periodic autosave.
    await keepRun()
  }
  const save = (): Promise<void> => {
    if (!isSaved()) changeDraft(own.key, { status: 'sent' })
    saving = saving.then(write).catch(reportFailure)
    return saving
  }
  const reload = async (): Promise<void> => {
    const path = `${login ? '/root' : '/home/user'}/${file.name}`
    const found = await machineDetails(login ?? 'laptop', { type: 'path', path }).catch(() => undefined)
    if (open !== own || found?.type !== 'file' || found.text === undefined) return
    if (!isSaved() || found.text === own.savedText) return
    own.savedText = found.text
    showText(found.text)
  }
  const apply = async (staysInText = false): Promise<void> => {
    await save()
    if (isSaved()) typeOnLessonMachine(applyCommand(file, own.savedText), staysInText)
  }
  const restore = async (): Promise<void> => {
    await reload()
    const { text, base, status } = draft
    if (open !== own || text === undefined || text === own.savedText) return
    if (base === own.savedText && isSaved()) return replaceText(text)
    // Another tab or a command has changed the file. A text that was sent is already in a run.
    if (status === 'typed') offerReplacedText(own.key, text)
  }
  connectLessonFile({ reload, save, apply })
  // Before the file is open, so that the stored draft stays until it has been restored.
  loadLessonFile(file.text, markedLines(file.text, file.marks))
  open = own
  if (draft.replacedText !== undefined) keepReplacedText(draft.replacedText)
  showStepFile(file.name)
  void restore()
}

export function closeFile(): void {
  if (open) closeDraft(open.key)
  open = undefined
  hideStepFile()
  if (useWorkspace.getState().bottom === 'file') changeWorkspace({ bottom: 'terminal' })
}

/**
 * Opens a new page, whose set-up writes its file, and then repeats the learner's edits in it. Only a program keeps them: what a
 * step says about a manifest depends on its exact text.
 */
export async function keepingEdits(openPage: () => Promise<void>): Promise<void> {
  const given = open?.file
  const edited = useLessonFile.getState().text
  await openPage()
  const next = open
  if (!given || !isProgram(given.name) || edited === given.text || next?.file.name !== given.name) return
  const { carryEdits } = await import('#lesson/carry-edits.ts')
  const text = carryEdits(given.text, edited, next.file.text)
  if (open !== next || edited === next.file.text) return
  if (text !== undefined && useLessonFile.getState().text === next.file.text) return replaceText(text)
  offerReplacedText(next.key, edited)
}

function offerReplacedText(key: string, replacedText: string): void {
  keepReplacedText(replacedText)
  changeDraft(key, { replacedText })
}

/** Puts a text into the editor and onto the disk. */
export function replaceText(text: string): Promise<void> {
  showText(text)
  return useLessonFile.getState().save()
}

function showText(text: string): void {
  loadLessonFile(text, markedLines(text, open?.file.marks ?? []))
}
