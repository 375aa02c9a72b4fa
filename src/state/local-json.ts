/** Holds what localStorage does not accept, until the page is closed. */
const unsaved = new Map<string, unknown>()

export function readLocal(key: string): unknown {
  if (unsaved.has(key)) return unsaved.get(key)
  try {
    return JSON.parse(localStorage.getItem(key) ?? 'null') ?? undefined
  } catch {
    return undefined
  }
}

/** Undefined removes the key. Returns whether the value will survive a reload. */
export function writeLocal(key: string, value: unknown): boolean {
  try {
    if (value === undefined) localStorage.removeItem(key)
    else localStorage.setItem(key, JSON.stringify(value))
    unsaved.delete(key)
    return true
  } catch {
    unsaved.set(key, value)
    return false
  }
}
