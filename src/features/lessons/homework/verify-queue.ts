// Replays hand-ins one lesson at a time in a second worker. One that hangs or crashes costs only that worker.
import type { LessonWork } from '#common/lesson/homework/hand-in.ts'
import { homeworkLimits } from '#common/lesson/homework/limits.ts'
import { claimsOf, type Verification, withVersionDoubt } from '#common/lesson/homework/verdict.ts'
import type { HomeworkApi } from '#workers/contract/homework.ts'
import type { Lesson } from '#workers/contract/lesson.ts'

export type Job = {
  readonly work: LessonWork
  /** Negative if an earlier release wrote the file, and positive for a later one. */
  readonly releaseOrder: number
  /** The teacher's copy, with the student's seed. */
  lesson(): Promise<Lesson | undefined>
}

/** After `terminate`, a pending call rejects. */
export type VerifyWorker = { readonly api: HomeworkApi; terminate(): void }

export type Queue = {
  /** Undefined ends the queue. */
  next(): Job | undefined
  report(job: Job, verification: Verification): void
  openWorker(): VerifyWorker
  readonly signal: AbortSignal
}

/** Rejects only if no worker can be opened. */
export async function runQueue({ next, report, openWorker, signal }: Queue): Promise<void> {
  let worker: VerifyWorker | undefined
  const stopWorker = (): void => {
    worker?.terminate()
    worker = undefined
  }
  const verify = async (job: Job): Promise<Verification> => {
    const { work, releaseOrder } = job
    const lesson = await job.lesson()
    if (!lesson || signal.aborted) return { scores: [], doubt: 'no-copy' }
    const claims = claimsOf(lesson, work)
    if (!claims.some(Boolean)) return { scores: [] }
    if (work.runs === undefined) return { scores: [], doubt: 'no-recording' }
    worker ??= openWorker()
    // The current checks get a replay of their own, which can run twice.
    const replays = lesson.pages.some(({ currentVerify }) => currentVerify) ? 3 : 1
    const timer = setTimeout(stopWorker, replays * homeworkLimits.replayMs)
    try {
      const findings = await worker.api.verifyRuns(lesson, work.runs, claims)
      return withVersionDoubt(findings, releaseOrder, work.revision - lesson.revision)
    } catch {
      const doubt = worker === undefined ? 'timeout' : 'crashed'
      stopWorker()
      return { scores: [], doubt }
    } finally {
      clearTimeout(timer)
    }
  }
  signal.addEventListener('abort', stopWorker)
  try {
    for (let job = next(); job; job = next()) {
      const verification = await verify(job)
      if (signal.aborted) return
      report(job, verification)
    }
  } finally {
    stopWorker()
  }
}
