// Removes all that the page has stored in this browser, for the next person at a shared computer.
import { loadFirstScreen } from '../../state/route/navigate.ts'
import { watchLocal } from '../../state/storage/local-json.ts'
import { currentWriter } from './keep-session.ts'
import { readItem, writeItem } from './storage/session-keys.ts'

/** Changes with each erasure, so that the other tabs do not store their work again. */
const erasedKey = 'wheelhouse.erased'
const databases = ['wheelhouse', 'wheelhouse-lessons']

/** Ends by loading the first screen. */
export async function eraseWork(): Promise<void> {
  currentWriter().stop()
  clear(() => localStorage)
  writeItem(erasedKey, String(Date.now()))
  await Promise.all(databases.map(emptyDatabase))
  restart(true)
}

export function followErasure(): void {
  const known = readItem(erasedKey)
  const check = (): void => {
    const erasedAt = readItem(erasedKey)
    // A tab that wakes much later must leave the next person's work alone.
    if (erasedAt !== undefined && erasedAt !== known) restart(Date.now() - Number(erasedAt) < 3000)
  }
  watchLocal(erasedKey, check)
  addEventListener('pageshow', check)
}

function restart(clearsShared: boolean): void {
  currentWriter().stop()
  // The last listener, after those that save on leaving.
  addEventListener('pagehide', () => {
    if (clearsShared) clear(() => localStorage)
    clear(() => sessionStorage)
  })
  loadFirstScreen()
}

/** Other sites may share the origin. */
function clear(storage: () => Storage): void {
  try {
    for (const key of Object.keys(storage()))
      if (key.startsWith('wheelhouse.') && key !== erasedKey) storage().removeItem(key)
  } catch {
    // Storage is blocked, so it holds nothing.
  }
}

/** Deleting a database would wait for every tab that has it open. */
function emptyDatabase(name: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name)
    // It does not exist, and must not be created without its stores.
    request.onupgradeneeded = () => request.transaction?.abort()
    request.onerror = (event) => {
      event.preventDefault()
      if (request.error?.name === 'AbortError') resolve()
      else reject(request.error)
    }
    request.onsuccess = () => {
      const stores = [...request.result.objectStoreNames]
      const transaction = request.result.transaction(stores, 'readwrite')
      for (const store of stores) transaction.objectStore(store).clear()
      transaction.oncomplete = () => resolve()
      transaction.onabort = () => reject(transaction.error)
    }
  })
}
