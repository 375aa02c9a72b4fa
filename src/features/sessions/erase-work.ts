// Removes the student's work from this browser, for the next person at a shared computer. What all students share goes with the last.
import { snapshot } from '../../bridge/commands.ts'
import { loadPage } from '../../state/route/navigate.ts'
import { watchLocal } from '../../state/storage/local-json.ts'
import { ownScope, scoped, scopeOf } from '../../state/storage/student-scope.ts'
import { otherStudents } from '../../state/student.ts'
import { continueInCopy, currentWriter, keepSession } from './keep-session.ts'
import { emptyDatabase, emptyDatabases, eraseScopes, removeKeys } from './storage/erase-storage.ts'
import { readItem, writeItem } from './storage/session-keys.ts'

/** Changes with each erasure, so that the other tabs do not store their work again. */
const erasedKey = 'wheelhouse.erased'

/** The last erasure that this tab has no need to follow. */
let knownErasure: string | undefined

/** Ends by loading the first screen. If a database cannot be emptied, it rejects, and the open cluster is saved again. */
export async function eraseWork(): Promise<void> {
  currentWriter().stop()
  clear(() => localStorage)
  writeItem(erasedKey, String(Date.now()))
  const shared = otherStudents().length > 0 ? [] : [emptyDatabases(), eraseScopes(() => true)]
  const failure = (await Promise.allSettled([emptyDatabase(scoped('wheelhouse')), ...shared])).find(
    (one) => one.status === 'rejected',
  )
  if (!failure) return restart(true)
  knownErasure = readItem(erasedKey)
  currentWriter().resume()
  // The journal is gone and the document may be, so the work goes on in a session that depends on neither.
  continueInCopy()
  await keepSession(snapshot())
  throw failure.reason
}

export function followErasure(): void {
  knownErasure = readItem(erasedKey)
  const check = (): void => {
    const erasedAt = readItem(erasedKey)
    // A tab that wakes much later must leave the next person's work alone.
    if (erasedAt !== undefined && erasedAt !== knownErasure) restart(Date.now() - Number(erasedAt) < 3000)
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
  loadPage()
}

/** Other sites may share the origin. */
function clear(storage: () => Storage): void {
  const isLast = otherStudents().length === 0
  removeKeys(
    storage,
    (key) => key.startsWith('wheelhouse.') && key !== scoped(erasedKey) && (isLast || scopeOf(key) === ownScope),
  )
}
