// JSON values in localStorage, which all tabs share. A tab never writes back a copy that it read earlier: it passes a change, which is
// applied to what is stored at that moment. Keys are those of the page's student; see student-scope.ts.
import { reportUnsavedKeys } from './page-problems.ts'
import { scoped, unscoped } from './student-scope.ts'

/** Must be pure, because it runs again if it could not be saved and another tab has written since. */
type Change = (stored: unknown) => unknown
/** `value` is the result of applying `changes` to the stored text `base`. */
type Pending = { readonly base: string | null; readonly changes: readonly Change[]; readonly value: unknown }

/** Holds what localStorage does not accept, until it does or the page is closed. */
const pending = new Map<string, Pending>()

export function readLocal(key: string): unknown {
  return current(key).value
}

export function readOfStudent(key: string, scope: string): unknown {
  return parse(storedText(key, scope))
}

/** Includes the keys that could not be saved. */
export function localKeys(): string[] {
  return [...new Set([...storedKeys().flatMap((key) => unscoped(key) ?? []), ...pending.keys()])]
}

/** Of all students, with their prefixes. */
export function storedKeys(): string[] {
  try {
    return Object.keys(localStorage)
  } catch {
    return []
  }
}

/** A change that returns undefined removes the key. Returns whether the result will survive a reload. */
export function updateLocal(key: string, change: Change): boolean {
  const { base, changes, value } = current(key)
  return save(key, { base, changes: [...changes, change], value: change(value) })
}

/** For a value that does not depend on the stored one. */
export function writeLocal(key: string, value: unknown): boolean {
  return save(key, { base: storedText(key), changes: [() => value], value })
}

/** Calls `listener` when another tab changes a matching key. Returns a function that unsubscribes. */
export function watchLocal(wanted: string | RegExp, listener: () => void): () => void {
  const onStorage = (event: StorageEvent): void => {
    const key = event.key && unscoped(event.key)
    if (key === null || (typeof wanted === 'string' ? key === wanted : wanted.test(key ?? ''))) listener()
  }
  globalThis.addEventListener?.('storage', onStorage)
  return () => globalThis.removeEventListener?.('storage', onStorage)
}

function current(key: string): Pending {
  const base = storedText(key)
  const known = pending.get(key)
  if (known?.base === base) return known
  const changes = known?.changes ?? []
  return { base, changes, value: changes.reduce((value, change) => change(value), parse(base)) }
}

function save(key: string, entry: Pending): boolean {
  const isSaved = store(key, entry.value)
  if (isSaved) pending.delete(key)
  else pending.set(key, entry)
  // There may be room again for the others.
  if (isSaved) for (const other of pending.keys()) if (store(other, readLocal(other))) pending.delete(other)
  reportUnsavedKeys([...pending.keys()])
  return isSaved
}

function store(key: string, value: unknown): boolean {
  try {
    if (value === undefined) localStorage.removeItem(scoped(key))
    else localStorage.setItem(scoped(key), JSON.stringify(value))
    return true
  } catch {
    return false
  }
}

function storedText(key: string, scope?: string): string | null {
  try {
    return localStorage.getItem(scoped(key, scope))
  } catch {
    return null
  }
}

function parse(text: string | null): unknown {
  try {
    return JSON.parse(text ?? 'null') ?? undefined
  } catch {
    return undefined
  }
}
