// Decides what a tab shows after news of its file. Text that was typed is replaced only by a command that ran after it was saved.
import { checksumOf } from '#common/lesson/checksum.ts'
import type { DiskFile } from '#workers/contract/files.ts'
import type { FileBuffer } from './file-buffer.ts'

/** What the page knows of a buffer's file in the current run. */
export type KnownFile = DiskFile & {
  /** A text that is on its way to the file. */
  readonly sent?: string | undefined
  readonly hasConflict?: boolean
  /** Undo, Redo or a branch has replaced the run since. */
  readonly isRewound?: boolean
}

export type Resolution =
  /** If the file has another text, this one is written before anything can read it. */
  | { readonly type: 'show'; readonly text: string }
  /** Both texts stay until the user chooses. */
  | { readonly type: 'conflict' }
  | { readonly type: 'deleted' }
  | { readonly type: 'name-taken' }

/** `before` is undefined when the buffer or the run has just opened. */
export function reconcile(
  { text, base, phase }: Pick<FileBuffer, 'text' | 'base' | 'phase'>,
  before: KnownFile | undefined,
  now: DiskFile,
): Resolution {
  const keep: Resolution = { type: 'show', text }
  const follow: Resolution = now.text === undefined ? { type: 'deleted' } : { type: 'show', text: now.text }
  const isMissing = now.text === undefined && !now.obstacle
  // Overwriting the editor's own text, or nothing, loses no command's work.
  const keepOrAsk: Resolution = isMissing || now.text === now.saved ? keep : { type: 'conflict' }
  if (now.text === text) return keep
  if (phase === 'new') return isMissing ? keep : { type: 'name-taken' }
  if (now.obstacle) return keep
  if (phase === 'deleted') return follow
  if (phase === 'following') return isMissing && (before?.text === undefined || before.isRewound) ? keep : follow
  if (!before) {
    if (now.text === undefined || base === checksumOf(now.text)) return keep
    return text === now.saved ? follow : keepOrAsk
  }
  if (before.hasConflict && now.text === before.text) return { type: 'conflict' }
  const isEdited = before.obstacle ? base !== checksumOf(text) : text !== (before.sent ?? before.text)
  if (before.isRewound) {
    const [was, is] = [before, now].map((file) => file.typed ?? file.saved)
    const typed = isEdited || before.sent !== undefined ? text : was
    // If this run has saved what was last typed, any other text is a later command's.
    const isInRun = typed === is && !(isEdited && was === is)
    return typed === undefined || isInRun ? follow : { type: 'show', text: typed }
  }
  // A later save is still on its way.
  if (now.text === before.text || (before.sent !== undefined && now.text === now.saved)) return keep
  const wasSaved = before.saved === now.saved ? !isEdited && before.sent === undefined : text === now.saved || !isEdited
  return wasSaved ? follow : keepOrAsk
}
