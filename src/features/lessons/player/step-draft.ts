// A step's file enters the run only when the editor loses the focus. Its draft is stored on every key, so a reload loses nothing.
import type { Attempt } from '#lesson/engine/attempt.ts'
import { readLocal, updateLocal, writeLocal } from '#src/state/storage/local-json.ts'

export type StepDraft = {
  readonly text?: string | undefined
  /** Set once `text` has been sent to the machine: the text that it overwrites there. */
  readonly overwrites?: string | undefined
  readonly replacedText?: string | undefined
}

/** Has no session ID, because a run may continue in a copy. */
export function draftKey({ key, revision = 1, seed, page, isTalk = false }: Attempt): string {
  return `wheelhouse.step-draft.${[key, revision, seed, page, isTalk].join(' ')}`
}

export function loadDraft(key: string): StepDraft {
  return Object.fromEntries(Object.entries(readLocal(key) ?? {}).filter(([, value]) => typeof value === 'string'))
}

export function changeDraft(key: string, change: StepDraft): void {
  updateLocal(key, (stored) => ({ ...(stored as StepDraft), ...change }))
}

/** Keeps only a text that never reached the machine, as when the worker crashes during typing. */
export function closeDraft(key: string): void {
  const { text, overwrites } = loadDraft(key)
  if (text === undefined || overwrites !== undefined) writeLocal(key, undefined)
}

/** The page may have closed before a write was stored. Any other text on the disk is newer than a draft that was sent. */
export function textToRestore({ text, overwrites }: StepDraft, diskText: string): string | undefined {
  return overwrites === undefined || overwrites === diskText ? text : undefined
}
