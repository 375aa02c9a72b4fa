// Chooses the attempt in which a step opens. Invariant: the solutions that prepare a step never run on a cluster that holds the learner's
// work, and no move rewinds one. Such a step opens in another attempt of the same group, and each step reopens where its work is.
import { fileOfPage } from '#common/lesson/editor-file.ts'
import { type Attempt, isDone } from '#common/lesson/engine/attempt.ts'
import { hasWorkOn, needsNoSolution } from '#common/lesson/engine/skip.ts'
import { pageOfStep } from '#common/lesson/step-number.ts'
import { snapshot } from '#src/bridge/commands.ts'
import { buffers } from '#src/state/files/buffers.ts'
import { hasTypedText } from '#src/state/files/file-buffer.ts'
import { useSession } from '#src/state/storage/session.ts'
import type { Lesson } from '#workers/contract/lesson.ts'
import { runHost } from './run-host.ts'
import { isSupplied } from './step-file.ts'
import { othersInGroup, type StoredAttempt } from './stored-attempt.ts'

/** `from` is the attempt that the learner is in. Undefined if the step needs a new one. */
export async function attemptForStep(
  lesson: Lesson,
  from: StoredAttempt,
  step: number | string,
): Promise<StoredAttempt | undefined> {
  const page = pageOfStep(lesson, step)
  // A board's rounds do not build on each other.
  if (page === undefined || page === from.attempt.page || lesson.pages.some(({ moves }) => moves)) return from
  const own = await workIn(lesson, from, page)
  if (!own) return from
  let best = { stored: own.hasAny ? undefined : from, rank: 0 }
  for (const stored of [from, ...othersInGroup(from)]) {
    const work = stored === from ? own : await workIn(lesson, stored, page)
    const rank =
      work && needsNoSolution(lesson, stored.attempt, page) ? 1 + Number(work.hasAny) + Number(work.isOnPage) : 0
    if (rank > best.rank) best = { stored, rank }
  }
  return best.stored
}

/** The pages that only the group's other attempts have done. */
export function doneInGroup(lesson: Lesson, own: StoredAttempt): number[] {
  const others = othersInGroup(own).map(({ attempt }) => attempt)
  const isDoneIn = (attempt: Attempt, page: number): boolean => isDone(lesson, attempt, page)
  return [...lesson.pages.keys()].filter(
    (page) => !isDoneIn(own.attempt, page) && others.some((attempt) => isDoneIn(attempt, page)),
  )
}

/** Undefined if the session is gone. */
async function workIn(
  lesson: Lesson,
  { sessionId, attempt }: StoredAttempt,
  page: number,
): Promise<{ readonly hasAny: boolean; readonly isOnPage: boolean } | undefined> {
  const isOpen = sessionId === useSession.getState().id
  const session = isOpen ? { recording: snapshot(), files: buffers.store.getState() } : await runHost().load(sessionId)
  if (!session) return undefined
  const { files = [], closed = [] } = session.files ?? {}
  // Typing is no input of the run.
  const typed = [...files, ...closed].filter((buffer) => hasTypedText(buffer) && !isSupplied(lesson, buffer))
  const worked = [...attempt.entries.keys()].filter((one) => hasWorkOn(lesson, attempt, session.recording.inputs, one))
  return {
    hasAny: typed.length > 0 || worked.length > 0,
    isOnPage: worked.includes(page) || typed.some(({ name }) => name === fileOfPage(lesson.pages, page)?.name),
  }
}
