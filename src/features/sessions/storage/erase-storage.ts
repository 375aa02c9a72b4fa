// Empties the page's databases, and the parts of storage that SCORM packages keep for each student under a prefix.

const databases = ['wheelhouse', 'wheelhouse-lessons']
const scopedKey = /^(\["scorm",.*?"\])wheelhouse\./s

/** Tries every database before it rejects. */
export async function emptyDatabases(prefix = ''): Promise<void> {
  const results = await Promise.allSettled(databases.map((name) => emptyDatabase(prefix + name)))
  for (const result of results) if (result.status === 'rejected') throw result.reason
}

/** A scope's keys go last, because they are how a second try finds its databases. */
export async function eraseScopes(isErased: (prefix: string) => boolean): Promise<void> {
  const prefixes = new Set(keysOf(() => localStorage).flatMap((key) => scopedKey.exec(key)?.[1] ?? []))
  for (const prefix of [...prefixes].filter(isErased)) {
    await emptyDatabases(prefix)
    for (const storage of [() => localStorage, () => sessionStorage])
      removeKeys(storage, (key) => key.startsWith(prefix))
  }
}

export function removeKeys(storage: () => Storage, isRemoved: (key: string) => boolean): void {
  try {
    for (const key of Object.keys(storage()).filter(isRemoved)) storage().removeItem(key)
  } catch {
    // Storage is blocked, so it holds nothing.
  }
}

function keysOf(storage: () => Storage): string[] {
  try {
    return Object.keys(storage())
  } catch {
    return []
  }
}

/** Deleting a database would wait for every tab that has it open. */
export async function emptyDatabase(name: string): Promise<void> {
  const db = await openExisting(name)
  if (!db) return
  await new Promise<void>((resolve, reject) => {
    const stores = [...db.objectStoreNames]
    const transaction = db.transaction(stores, 'readwrite')
    for (const store of stores) transaction.objectStore(store).clear()
    transaction.oncomplete = () => resolve()
    transaction.onabort = () => reject(transaction.error)
  }).finally(() => db.close())
}

function openExisting(name: string): Promise<IDBDatabase | undefined> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name)
    // It does not exist, and must not be created without its stores.
    request.onupgradeneeded = () => request.transaction?.abort()
    request.onerror = (event) => {
      event.preventDefault()
      if (request.error?.name === 'AbortError') resolve(undefined)
      else reject(request.error)
    }
    request.onsuccess = () => resolve(request.result)
  })
}
