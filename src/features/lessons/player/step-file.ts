// Opens a step's file in the editor, and keeps the learner's version when the lesson overwrites it.
import { checksumOf } from '#common/lesson/checksum.ts'
import { fileOfPage } from '#common/lesson/editor-file.ts'
import type { Attempt } from '#common/lesson/engine/attempt.ts'
import { isProgram } from '#common/lesson/file-language.ts'
import { snapshot } from '#src/bridge/commands.ts'
import { fileSync, refreshFiles, saveFiles } from '#src/bridge/files/connect-files.ts'
import { buffers } from '#src/state/files/buffers.ts'
import type { FileBuffer } from '#src/state/files/file-buffer.ts'
import { isUnsaved } from '#src/state/files/file-sync.ts'
import { savesIn } from '#src/state/files/undone-saves.ts'
import { showStepFile, useLesson } from '#src/state/lessons/lesson.ts'
import { stepBuffer } from '#src/state/lessons/step-buffer.ts'
import { readLocal, writeLocal } from '#src/state/storage/local-json.ts'
import { changeWorkspace, useWorkspace } from '#src/state/workspace.ts'
import type { Lesson, LessonFile } from '#workers/contract/lesson.ts'

/** The files that the learner had edited when the lesson's scripts began. Undefined if none has run since a page was entered. */
let editedBeforeSetUp: readonly string[] | undefined

/** Call before a set-up. What it changes in a file that the learner has not edited is nobody's edit. */
export function beginSetUp(lesson: Lesson): void {
  const { files } = buffers.store.getState()
  editedBeforeSetUp ??= files.filter((buffer) => !isSupplied(lesson, buffer)).map(({ name }) => name)
}

/** Call when a page has been entered, and its file is open. */
export async function endSetUp(): Promise<void> {
  const edited = editedBeforeSetUp
  editedBeforeSetUp = undefined
  const { id, name = '' } = stepBuffer() ?? {}
  if (!id || !edited || edited.includes(name)) return
  await refreshFiles()
  const text = fileSync.files.getState()[id]?.text
  if (text === undefined) return
  buffers.update(id, { supplied: checksumOf(text) })
  buffers.save()
}

export function openFile(lesson: Lesson, attempt: Attempt, file: LessonFile): void {
  // The files of other steps stay on the disk.
  for (const other of buffers.store.getState().files)
    if (other.name !== file.name && isSupplied(lesson, other)) {
      buffers.update(other.id, { kept: false })
      buffers.close(other.id)
    }
  const id = buffers.open({ name: file.name, machine: lesson.cluster.login, text: file.text, phase: 'following' })
  // A talk goes back and forth, and its solutions are nobody's edits.
  if (attempt.isTalk) fileSync.revert(id)
  adoptStoredDraft(attempt, file.name)
  showStepFile(file)
}

export function closeFile(): void {
  showStepFile(undefined)
  if (useWorkspace.getState().bottom === 'file') changeWorkspace({ bottom: 'terminal' })
}

/** Call before the lesson writes a file, so that its tab takes the new text. */
export function yieldFile(name: string | undefined): void {
  const buffer = name === undefined ? undefined : stepBuffer(name)
  if (buffer) fileSync.revert(buffer.id)
}

/**
 * Runs something that writes a page's file, and offers back the learner's version that it replaced. In a new page, a program gets
 * the learner's edits again. A manifest does not: what a step says about it depends on its exact text.
 */
export async function keepingEdits(
  lesson: Lesson,
  page: number,
  overwrite: () => Promise<void>,
  isNewPage = false,
): Promise<void> {
  const next = fileOfPage(lesson.pages, page)
  const given = useLesson.getState().file
  const edited = next && setAsideEdits(lesson, next.name, page)
  if (!isNewPage) yieldFile(next?.name)
  await overwrite()
  if (!edited || !isNewPage || !next || given?.name !== next.name || !isProgram(next.name)) return
  const text = (await import('#common/lesson/carry-edits.ts')).carryEdits(given.text, edited.text, next.text)
  await refreshFiles()
  if (text === undefined || stepBuffer()?.text !== next.text) return
  for (const { id, replacedOn } of buffers.store.getState().closed) if (replacedOn === page) buffers.dropClosed(id)
  await replaceText(text)
}

/**
 * Call before leaving for a new attempt. The result gives the program there the learner's edits too, or offers them back if they
 * conflict with `page`'s version.
 */
export function editsToCarry(lesson: Lesson): ((page: number) => Promise<void>) | undefined {
  const [given, edited] = [useLesson.getState().file, stepBuffer()]
  if (!given || !edited || !isProgram(given.name) || isSupplied(lesson, edited)) return undefined
  return async (page) => {
    const { carryEdits } = await import('#common/lesson/carry-edits.ts')
    await refreshFiles()
    const shown = stepBuffer()
    if (shown?.name !== edited.name || !isSupplied(lesson, shown)) return
    const text = carryEdits(given.text, edited.text, shown.text)
    if (text === undefined) buffers.setAside({ ...edited, replacedOn: page })
    else await replaceText(text)
  }
}

/** Keeps a copy of a file that the learner has edited, for `page` to offer back. Returns its buffer. */
export function setAsideEdits(lesson: Lesson, name: string, page: number): FileBuffer | undefined {
  const buffer = stepBuffer(name)
  if (!buffer || isSupplied(lesson, buffer)) return undefined
  buffers.setAside({ ...buffer, replacedOn: page })
  return buffer
}

/** Puts the learner's version back, and offers the text that this replaces in turn if that was edited too. */
export function restoreReplaced(lesson: Lesson, replaced: FileBuffer): void {
  const shown = stepBuffer()
  if (!shown) return buffers.reopen(replaced.id)
  void replaceText(replaced.text)
  buffers.dropClosed(replaced.id)
  if (!isSupplied(lesson, shown)) buffers.setAside({ ...shown, replacedOn: replaced.replacedOn })
}

/** The step's file as it was last typed, if that was after `inputCount` inputs. */
export function typedText(inputCount: number): string | undefined {
  const buffer = stepBuffer()
  if (buffer && isUnsaved(buffer, fileSync.files.getState()[buffer.id])) return buffer.text
  return savesIn(snapshot().inputs.slice(inputCount)).findLast(({ name }) => name === buffer?.name)?.text
}

/** Puts a text into the editor and onto the disk. */
export async function replaceText(text: string): Promise<void> {
  const { file, login } = useLesson.getState()
  if (!file) return
  const id = buffers.open({ name: file.name, machine: login, text, phase: 'following' })
  if (!fileSync.isCurrent) await refreshFiles()
  buffers.replace(id, text)
  buffers.save()
  await saveFiles()
}

export function isSupplied({ pages }: Lesson, { text, supplied }: FileBuffer): boolean {
  return supplied === checksumOf(text) || pages.some(({ file }) => file?.text === text || file?.solution === text)
}

/** Releases 0.6.0 and 0.7.0 stored a step's draft under a key of its own. A text that was `sent` is already in the run. */
function adoptStoredDraft({ key, revision = 1, seed, page, isTalk = false }: Attempt, name: string): void {
  const draftKey = `wheelhouse.step-draft.${[key, revision, seed, page, isTalk].join(' ')}`
  const draft = readLocal(draftKey) as Readonly<Record<string, unknown>> | undefined
  const buffer = stepBuffer(name)
  if (!draft || !buffer) return
  const { text, base, status, replacedText } = draft
  for (const version of [status === 'sent' && text, replacedText])
    if (typeof version === 'string') buffers.setAside({ ...buffer, text: version, replacedOn: page })
  if (typeof text === 'string' && status !== 'sent') {
    buffers.replace(buffer.id, text)
    buffers.update(buffer.id, { base: checksumOf(String(base)) })
  }
  buffers.save()
  if (buffers.isStored()) writeLocal(draftKey, undefined)
}
