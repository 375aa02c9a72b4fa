// Unsaved text of vi and nano. Like a swap file, it outlives a reload, a worker restart and a closed terminal tab.
import { readTabValue, writeTabValue } from '#src/state/storage/tab-json.ts'

const keyOf = (file: string): string => `wheelhouse.draft.${file}`

/** The draft of a file, if the file has not changed since. */
export function loadDraft(file: string, savedText: string): string | undefined {
  const { base, text } = (readTabValue(keyOf(file)) ?? {}) as Record<string, unknown>
  return base === savedText && typeof text === 'string' ? text : undefined
}

/** Without storage, the browser still asks before it leaves a modified buffer. */
export function storeDraft(file: string, draft: { readonly base: string; readonly text: string } | undefined): void {
  writeTabValue(keyOf(file), draft)
}
