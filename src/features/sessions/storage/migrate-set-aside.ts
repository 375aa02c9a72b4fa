// Release 1.3.0 kept every student's homework in one storage, and marked the attempts and exams of those who were not at work.
// This moves each one's to a scope of their own. Everything is copied before anything is removed, so the next load repeats a failed move.
import { attemptKey } from '#src/state/lessons/lesson.ts'
import { readOfStudent, storedKeys } from '#src/state/storage/local-json.ts'
import { lastSessionKey, swapKey } from '#src/state/storage/session.ts'
import { scoped } from '#src/state/storage/student-scope.ts'
import { addStudent, type Identity } from '#src/state/student.ts'
import { journalKey, ownerKey } from './session-keys.ts'
import { copySessions, deleteSessions } from './session-store.ts'

type Marked = { readonly setAside?: string; readonly tasks?: readonly { readonly sessionId?: string }[] }
type Progress = Readonly<Record<string, { readonly sessionId?: string } | null>>

const listKey = 'wheelhouse.set-aside-work'
const examsKey = 'wheelhouse.kept-exams'
const progressKey = 'wheelhouse.lesson-progress'

export async function migrateSetAside(): Promise<void> {
  for (const student of listed<Identity & { readonly id: string; readonly changedAtMs: number }>(listKey)) {
    const { id: scope, changedAtMs } = student
    const isOwn = (one: Marked | undefined): boolean => one?.setAside === scope
    const exams = listed<Marked>(examsKey).filter(isOwn)
    const ids = storedKeys()
      .filter((key) => key.startsWith(attemptKey('')) && isOwn(read(key) as Marked))
      .map((key) => key.slice(attemptKey('').length))
      .concat(exams.flatMap(({ tasks = [] }) => tasks.flatMap(({ sessionId }) => sessionId ?? [])))
    const progress = (isMoved: boolean): Progress =>
      Object.fromEntries(
        Object.entries((read(progressKey) ?? {}) as Progress).filter(
          ([, one]) => ids.includes(one?.sessionId ?? '') === isMoved,
        ),
      )
    const keys = ids.flatMap((id) => [attemptKey(id), journalKey(id), swapKey(id)])
    await copySessions(ids, '', scope)
    for (const key of keys) write(key, unmarked(read(key)), scope)
    write(examsKey, exams.map(unmarked), scope)
    write(progressKey, progress(true), scope)
    // This lists a student who has given no name.
    write(lastSessionKey, { id: ids[0] ?? scope, savedAt: changedAtMs || 1 }, scope)
    addStudent(student, scope)
    write(
      listKey,
      listed<{ readonly id: string }>(listKey).filter(({ id }) => id !== scope),
    )
    write(
      examsKey,
      listed<Marked>(examsKey).filter((exam) => !isOwn(exam)),
    )
    write(progressKey, progress(false))
    for (const key of [...keys, ...ids.map(ownerKey)]) localStorage.removeItem(key)
    await deleteSessions(ids, '')
  }
  localStorage.removeItem(listKey)
}

function unmarked(value: unknown): unknown {
  return value && { ...value, setAside: undefined }
}

function listed<T>(key: string): T[] {
  const value = read(key)
  return Array.isArray(value) ? value.filter(Boolean) : []
}

function read(key: string): unknown {
  return readOfStudent(key, '')
}

function write(key: string, value: unknown, scope = ''): void {
  if (value !== undefined) localStorage.setItem(scoped(key, scope), JSON.stringify(value))
}
