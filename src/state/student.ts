// The students who have worked in this browser, and the one to whom this page belongs. See storage/student-scope.ts.
import { create } from 'zustand'
import { readLocal, readOfStudent, storedKeys, watchLocal, writeLocal } from './storage/local-json.ts'
import { lastSessionKey, newSessionId, readSessionHead } from './storage/session.ts'
import { chooseScope, ownScope, pinScope, scoped, scopeOf } from './storage/student-scope.ts'
import { readTabValue, writeTabValue } from './storage/tab-json.ts'

/** Both are '' until the student gives them. */
export type Identity = { readonly name: string; readonly studentId: string }
/** `savedAtMs` is in real time, and 0 without any cluster. */
export type Student = Identity & { readonly scope: string; readonly savedAtMs: number }

const nameKey = 'wheelhouse.student-name'
const idKey = 'wheelhouse.student-id'
/** `chosen` until the load that follows a change of student, and then `true`. */
const confirmedKey = 'wheelhouse.student-confirmed'

/** `isConfirmed`: whoever is at this tab has said that the work is theirs. */
export const useStudent = create<Identity & { readonly isConfirmed: boolean }>(() => ({
  ...identityIn(readLocal),
  isConfirmed: false,
}))
watchLocal(/^wheelhouse\.student-(name|id)$/, refresh)

/** Call once. A confirmation lasts over a reload and Back. A newly opened address may be the next person's. */
export function greetStudent(isNewAddress: boolean): void {
  const stored = readTabValue(confirmedKey)
  pinScope()
  confirmStudent(stored === 'chosen' || (stored === true && !isNewAddress))
}

export function confirmStudent(isConfirmed: boolean): void {
  writeTabValue(confirmedKey, isConfirmed || undefined)
  useStudent.setState({ isConfirmed })
}

export function nameStudent({ name, studentId }: Identity): void {
  writeLocal(nameKey, name)
  writeLocal(idKey, studentId || undefined)
  refresh()
}

export function ownStudent(): Student {
  return studentIn(ownScope, readLocal)
}

/** Those who have a name or a cluster, the latest first. */
export function otherStudents(): Student[] {
  return [...new Set(storedKeys().flatMap((key) => scopeOf(key) ?? []))]
    .filter((scope) => scope !== ownScope)
    .map((scope) => studentIn(scope, (key) => readOfStudent(key, scope)))
    .filter(({ name, savedAtMs }) => name !== '' || savedAtMs > 0)
    .sort((a, b) => b.savedAtMs - a.savedAtMs)
}

/** Returns the new student's scope. Throws if storage is full or unavailable. */
export function addStudent({ name, studentId }: Identity, scope: string = newSessionId()): string {
  localStorage.setItem(scoped(nameKey, scope), JSON.stringify(name))
  if (studentId) localStorage.setItem(scoped(idKey, scope), JSON.stringify(studentId))
  return scope
}

/** The next load of this tab is that student's. Throws if storage is full or unavailable. */
export function chooseStudent(scope: string): void {
  chooseScope(scope)
  sessionStorage.setItem(scoped(confirmedKey, scope), JSON.stringify('chosen'))
}

function studentIn(scope: string, read: (key: string) => unknown): Student {
  return { ...identityIn(read), scope, savedAtMs: readSessionHead(read(lastSessionKey))?.savedAt ?? 0 }
}

function identityIn(read: (key: string) => unknown): Identity {
  const [name = '', studentId = ''] = [nameKey, idKey].map(read).map((text) => (typeof text === 'string' ? text : ''))
  return { name, studentId }
}

function refresh(): void {
  useStudent.setState(identityIn(readLocal))
}
