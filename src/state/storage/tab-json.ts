// JSON values in sessionStorage, which belong to one tab and survive its reloads. Keys are those of the page's student.
import { scoped } from './student-scope.ts'

export function readTabValue(key: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(scoped(key)) ?? 'null') ?? undefined
  } catch {
    return undefined
  }
}

/** Undefined removes the key. */
export function writeTabValue(key: string, value: unknown): void {
  try {
    if (value === undefined) sessionStorage.removeItem(scoped(key))
    else sessionStorage.setItem(scoped(key), JSON.stringify(value))
  } catch {
    // Storage is unavailable or full, and the caller continues without it.
  }
}
