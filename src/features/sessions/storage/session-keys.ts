// A session's items in localStorage. Unlike in local-json.ts, a write that fails is not retried, because it may be stale by then.
import { scoped } from '#src/state/storage/student-scope.ts'

/** The token of the tab that may write the session. */
export const ownerKey = (id: string): string => `wheelhouse.owner.${id}`
/** See journal.ts. */
export const journalKey = (id: string): string => `wheelhouse.journal.${id}`
/** See crash-marker.ts. */
export const openingKey = (id: string): string => `wheelhouse.opening.${id}`

export function readItem(key: string): string | undefined {
  try {
    return localStorage.getItem(scoped(key)) ?? undefined
  } catch {
    return undefined
  }
}

/** Undefined removes the item. False if storage is full or unavailable. */
export function writeItem(key: string, text: string | undefined): boolean {
  try {
    if (text === undefined) localStorage.removeItem(scoped(key))
    else localStorage.setItem(scoped(key), text)
    return true
  } catch {
    return false
  }
}
