import { indexedDB } from 'fake-indexeddb'
import { vi } from 'vitest'
import { deleteStoredSession, storedHeads } from '../session-store.ts'

/** Gives the test an empty localStorage and database. Full storage accepts only what does not grow. */
export async function fakeStorage(items: Record<string, string> = {}): Promise<{ isFull: boolean }> {
  const state = { isFull: false }
  const methods = {
    getItem: (key: string) => items[key] ?? null,
    removeItem: (key: string) => Reflect.deleteProperty(items, key),
    setItem(key: string, value: string) {
      if (state.isFull && value.length > (items[key]?.length ?? 0)) throw new DOMException('full', 'QuotaExceededError')
      items[key] = value
    },
  }
  vi.stubGlobal('localStorage', Object.setPrototypeOf(items, methods))
  vi.stubGlobal('indexedDB', indexedDB)
  for (const { id } of await storedHeads()) await deleteStoredSession(id)
  return state
}
