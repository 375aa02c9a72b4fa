// Unsaved text of vi and nano. Like a swap file, it outlives a reload, a worker restart and a closed terminal tab.
import { parseJson } from '../shell-messages.ts'

const keyOf = (file: string): string => `wheelhouse.draft.${file}`

/** The draft of a file, if the file has not changed since. */
export function loadDraft(file: string, savedText: string): string | undefined {
  try {
    const { base, text } = (parseJson(sessionStorage.getItem(keyOf(file)) ?? '') ?? {}) as Record<string, unknown>
    return base === savedText && typeof text === 'string' ? text : undefined
  } catch {
    return undefined
  }
}

export function storeDraft(file: string, draft: { readonly base: string; readonly text: string } | undefined): void {
  try {
    if (draft) sessionStorage.setItem(keyOf(file), JSON.stringify(draft))
    else sessionStorage.removeItem(keyOf(file))
  } catch {
    // The browser still asks before it leaves a modified buffer.
  }
}
