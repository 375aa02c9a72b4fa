// The edition of a lesson that an attempt begins with, and keeps.
import { editionId } from '#common/lesson/editions/edition-id.ts'
import { setUpRanges } from '#common/lesson/engine/attempt.ts'
import { readLesson } from '#common/lesson/read-lesson.ts'
import { assignedRelease } from '../homework/assignment-store.ts'
import { loadEdition } from '../sources/editions.ts'
import { historyOf, type LoadedLesson, loadFiles } from '../sources/library.ts'
import { runHost } from './run-host.ts'
import type { StoredAttempt } from './stored-attempt.ts'

/** The last release whose attempts did not name their edition. */
const unnamedUntil = '1.0.0'

/** The current edition, unless an assignment names another release. `task` is the index of an exam's task. */
export async function lessonToBegin(key: string, seed: number, task?: number): Promise<LoadedLesson> {
  const release = await assignedRelease(key, seed, task)
  return release === undefined ? currentLesson(key, seed) : loadEdition(key, seed, { assignedRelease: release })
}

export async function lessonOfAttempt({ sessionId, attempt }: StoredAttempt): Promise<LoadedLesson> {
  const { key, seed, edition, revision = 1 } = attempt
  const current = await currentLesson(key, seed)
  if ((edition !== undefined && edition === editionId(current.files)) || !(await historyOf(key))) return current
  const session = await runHost().load(sessionId)
  const run = session && { recording: session.recording, setUps: setUpRanges(attempt) }
  return loadEdition(key, seed, { edition, revision, run, latestRelease: edition ? undefined : unnamedUntil })
}

export async function currentLesson(key: string, seed: number): Promise<LoadedLesson> {
  const files = await loadFiles(key, seed)
  return { files, lesson: readLesson(key, files, seed) }
}
