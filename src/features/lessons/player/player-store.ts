import { create } from 'zustand'
import type { LessonFiles } from '../../../../lesson/lesson-files.ts'
import type { CheckResult, Lesson } from '../../../../workers/contract/lesson.ts'
import { updateProgress } from '../catalog/progress.ts'
import { type Attempt, saveChange, solvedCount } from './attempt.ts'

export type Player = {
  readonly sessionId: string
  readonly lesson: Lesson | undefined
  readonly files: LessonFiles | undefined
  readonly attempt: Attempt | undefined
  /** A lesson's files are loading. */
  readonly isOpening: boolean
  readonly activity: 'setting-up' | 'checking' | 'idle'
  /** The latest check of each page. */
  readonly results: Readonly<Record<number, CheckResult>>
  /** The learner has done something on the open page. */
  readonly hasActed: boolean
  /** The cluster is still reacting to it. */
  readonly isSettling: boolean
  /** The latest check cannot finish, because virtual time is being held. */
  readonly isStalled: boolean
  /** The run belongs to an earlier revision of the lesson, which cannot be continued. */
  readonly isOutdated: boolean
  readonly error: string | undefined
}

export const noPlayer: Player = {
  sessionId: '',
  lesson: undefined,
  files: undefined,
  attempt: undefined,
  isOpening: false,
  activity: 'idle',
  results: {},
  hasActed: false,
  isSettling: false,
  isStalled: false,
  isOutdated: false,
  error: undefined,
}

export const usePlayer = create<Player>(() => noPlayer)

/** Changes and stores the current attempt, and the progress that follows from it. */
export function updateAttempt(change: (attempt: Attempt) => Partial<Attempt>): void {
  const { sessionId, lesson, attempt: before } = usePlayer.getState()
  if (!lesson || !before) return
  const changed = change(before)
  const attempt = { ...before, ...changed }
  saveChange(sessionId, before, changed)
  usePlayer.setState({ attempt })
  const [solved, total] = [solvedCount(lesson, attempt), lesson.pages.length]
  if (!attempt.exam) updateProgress(attempt.key, { solved, total, isDone: solved === total, sessionId })
}

export function reveal(): void {
  updateAttempt(() => ({ isConcealed: false }))
}
