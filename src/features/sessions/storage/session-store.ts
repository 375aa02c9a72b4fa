// Stores sessions in IndexedDB, with the list's summaries separate from the runs. The database keeps version 1, because raising it
// would stop the open tabs of earlier releases from saving.
import type { SavedFiles } from '#src/state/files/file-buffer.ts'
import type { PageView } from '#src/state/storage/page-view.ts'
import { readSessionHead, type SessionHead } from '#src/state/storage/session.ts'
import { scoped } from '#src/state/storage/student-scope.ts'
import type { SavedBranches } from '#src/state/time/branches.ts'
import type { Recording } from '#workers/contract/recording.ts'

/** All that belongs to one cluster. */
export type Session = {
  readonly head: SessionHead
  readonly recording: Recording
  readonly view: PageView
  /** The editor's buffers. Releases before 1.1 kept them elsewhere. */
  readonly files?: SavedFiles | undefined
  /** The branches, under the name that sessions are stored with. */
  readonly futures: SavedBranches
}

type StoredRun = Readonly<Record<string, unknown>>
type Change = (heads: IDBObjectStore, runs: IDBObjectStore) => void

const [heads, runs] = ['heads', 'runs'] as const

let opened: Promise<IDBDatabase | undefined> | undefined

/** Undefined where there is no storage, as in a sandboxed frame. */
function openDatabase(scope?: string): Promise<IDBDatabase | undefined> {
  return new Promise<IDBDatabase | undefined>((resolve) => {
    const request = indexedDB.open(scoped('wheelhouse', scope), 1)
    request.onupgradeneeded = () => {
      request.result.createObjectStore(heads, { keyPath: 'id' })
      request.result.createObjectStore(runs)
    }
    request.onsuccess = () => {
      // Close the connection so that it does not block a schema upgrade in another tab.
      request.result.onversionchange = () => request.result.close()
      resolve(request.result)
    }
    request.onerror = () => resolve(undefined)
    request.onblocked = () => resolve(undefined)
  }).catch(() => undefined)
}

/**
 * Runs `use` on the connection, and once more on a new one if that fails. A browser can close a connection at any time, as Safari
 * does in background tabs, and does not always send `close`. Undefined if the database cannot be opened.
 */
async function withDatabase<T>(use: (db: IDBDatabase) => Promise<T>, mayRetry = true): Promise<T | undefined> {
  opened ??= openDatabase()
  const own = opened
  const db = await own
  try {
    if (db) return await use(db)
  } catch (error) {
    db?.close()
    if (opened === own) opened = undefined
    if (!mayRetry) throw error
  }
  if (opened === own) opened = undefined
  return mayRetry ? withDatabase(use, false) : undefined
}

/** Replaces a session in one transaction, so a failed write leaves the stored version intact. `mayReplace` runs inside it. */
export async function saveSession(
  { head, ...run }: Session,
  mayReplace: (stored: SessionHead | undefined) => boolean,
): Promise<'saved' | 'conflict' | 'failed'> {
  let isReplaced = false
  const isDone = await write((headStore, runStore) => {
    isReplaced = false
    const request = headStore.get(head.id)
    request.onsuccess = () => {
      if (!mayReplace(readSessionHead(request.result))) return
      headStore.put(head)
      runStore.put(run, head.id)
      isReplaced = true
    }
  })
  return isDone ? (isReplaced ? 'saved' : 'conflict') : 'failed'
}

export async function storedHeads(): Promise<SessionHead[]> {
  const all = await withDatabase<unknown[]>((db) => respond(db.transaction(heads).objectStore(heads).getAll()))
  return all?.flatMap((one) => readSessionHead(one) ?? []) ?? []
}

/** The run is as it was stored, by any release. */
export async function storedSession(id: string): Promise<{ head: SessionHead; run: StoredRun } | undefined> {
  const [stored, run] = (await withDatabase((db) => readBoth(db, id))) ?? []
  const head = readSessionHead(stored)
  return head && { head, run: run ?? {} }
}

/** Sets fields of a stored session, and keeps its revision. False if it is missing or the write fails. */
export async function patchSession(
  id: string,
  patch: { head?: Partial<SessionHead>; run?: StoredRun },
): Promise<boolean> {
  let isFound = false
  const isDone = await write((headStore, runStore) => {
    for (const [store, fields, key] of [
      [headStore, patch.head],
      [runStore, patch.run, id],
    ] as const) {
      if (!fields) continue
      const request = store.get(id)
      request.onsuccess = () => {
        isFound = request.result !== undefined
        if (isFound) store.put({ ...request.result, ...fields }, key)
      }
    }
  })
  return isDone && isFound
}

export function deleteStoredSession(id: string): Promise<boolean> {
  return write((headStore, runStore) => {
    headStore.delete(id)
    runStore.delete(id)
  })
}

/** Copies sessions, as they are stored, from one student's database to another's. Rejects if that fails. */
export async function copySessions(ids: readonly string[], fromScope: string, toScope: string): Promise<void> {
  for (const id of ids) {
    const [head, run] = await inScope(fromScope, (db) => readBoth(db, id))
    if (head) await inScope(toScope, (db) => commit(db, (to, toRuns) => void [to.put(head), toRuns.put(run, id)]))
  }
}

export async function deleteSessions(ids: readonly string[], scope: string): Promise<void> {
  await inScope(scope, (db) =>
    commit(db, (...stores) => {
      for (const store of stores) for (const id of ids) store.delete(id)
    }),
  )
}

async function inScope<T>(scope: string, use: (db: IDBDatabase) => Promise<T>): Promise<T> {
  const db = await openDatabase(scope)
  if (!db) throw new Error('the database cannot be opened')
  return use(db).finally(() => db.close())
}

function readBoth(db: IDBDatabase, id: string): Promise<StoredRun[]> {
  const transaction = db.transaction([heads, runs])
  return Promise.all([heads, runs].map(async (name) => respond(transaction.objectStore(name).get(id))))
}

/** Resolves with whether the transaction has been committed. `act` runs again if its first transaction is aborted. */
async function write(act: Change): Promise<boolean> {
  return (await withDatabase((db) => commit(db, act)).catch(() => false)) ?? false
}

function commit(db: IDBDatabase, act: Change): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const transaction = db.transaction([heads, runs], 'readwrite')
    transaction.oncomplete = () => resolve(true)
    transaction.onabort = () => reject(transaction.error)
    try {
      act(transaction.objectStore(heads), transaction.objectStore(runs))
    } catch {
      transaction.abort()
    }
  })
}

function respond<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error)
  })
}
