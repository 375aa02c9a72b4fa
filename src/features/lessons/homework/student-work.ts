// Finds the attempts that belong to an assignment, opens them, and collects them for a hand-in.
import type { Attempt } from '../../../../lesson/engine/attempt.ts'
import type { ExamLink } from '../../../../lesson/exam-draws/exam-link.ts'
import { type Assignment, examOfItem, seedOfItem } from '../../../../lesson/homework/assignment.ts'
import type { LessonWork } from '../../../../lesson/homework/hand-in.ts'
import { type Branch, lessonWork, type WorkSource } from '../../../../lesson/homework/lesson-work.ts'
import { readLesson } from '../../../../lesson/read-lesson.ts'
import type { Lesson } from '../../../../workers/contract/lesson.ts'
import { recording } from '../../../bridge/commands.ts'
import { useSession } from '../../../state/storage/session.ts'
import { useBranches } from '../../../state/time/branches.ts'
import { useProgress } from '../catalog/progress.ts'
import { type Exam, useExam } from '../exam/exam.ts'
import { usePlayer } from '../player/player-store.ts'
import { runHost } from '../player/run-host.ts'
import { loadAttempt } from '../player/stored-attempt.ts'
import { loadFiles } from '../sources/library.ts'
import { keysOfSource, sourceOf } from './lesson-source.ts'

export type CollectedWork = { readonly lesson: Lesson; readonly work: LessonWork }

/** The latest attempt at one of a lesson's copies, if it has this seed. */
export function findAttempt(
  keys: readonly string[],
  seed: number,
): { readonly sessionId: string; readonly attempt: Attempt } | undefined {
  for (const key of keys) {
    const { sessionId = '' } = useProgress.getState()[key] ?? {}
    const attempt = loadAttempt(sessionId)
    if (attempt?.seed === seed) return { sessionId, attempt }
  }
  return undefined
}

export function isExamOf(link: ExamLink, exam: Exam | undefined): exam is Exam {
  return !exam?.avoidsRepeats && (['name', 'scope', 'seed', 'draw'] as const).every((key) => exam?.[key] === link[key])
}

/** Without an assignment, the open lesson. */
export async function collectWork(assignment: Assignment | undefined): Promise<CollectedWork[]> {
  if (!assignment) {
    const { sessionId, attempt } = usePlayer.getState()
    return attempt ? [await collect(sessionId, attempt, { source: await sourceOf(attempt.key) })] : []
  }
  const collected: CollectedWork[] = []
  for (const source of assignment.items) {
    const link = examOfItem(source, assignment.seed)
    const found = link ? undefined : findAttempt(await keysOfSource(source), seedOfItem(source, assignment.seed))
    if (found) collected.push(await collect(found.sessionId, found.attempt, { source }))
    const { exam } = useExam.getState()
    if (!link || !isExamOf(link, exam) || exam.phase !== 'finished') continue
    for (const [task, { key, sessionId = '', result }] of exam.tasks.entries()) {
      const attempt = loadAttempt(sessionId)
      if (attempt) collected.push(await collect(sessionId, attempt, { source: key, task, taskScore: result?.score }))
    }
  }
  return collected
}

async function collect(
  sessionId: string,
  attempt: Attempt,
  part: Pick<WorkSource, 'source' | 'task' | 'taskScore'>,
): Promise<CollectedWork> {
  const lesson = readLesson(attempt.key, await loadFiles(attempt.key), attempt.seed)
  return { lesson, work: lessonWork({ ...part, lesson, attempt, branches: await branchesOf(sessionId) }) }
}

async function branchesOf(sessionId: string): Promise<Branch[]> {
  const session =
    sessionId === useSession.getState().id
      ? { recording: await recording(), futures: useBranches.getState() }
      : await runHost().load(sessionId)
  return session ? [{ name: session.futures.current, recording: session.recording }, ...session.futures.others] : []
}
