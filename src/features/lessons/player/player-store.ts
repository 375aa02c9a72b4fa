import { create } from 'zustand'
import type { Attempt } from '../../../../lesson/engine/attempt.ts'
import { type Activity, idleState, type LessonState } from '../../../../lesson/engine/protocol.ts'
import type { LessonFiles } from '../../../../lesson/lesson-files.ts'
import type { Lesson } from '../../../../workers/contract/lesson.ts'

/** The engine's state, which only `dispatch` changes, and what the page adds to it. */
export type Player = Omit<LessonState, 'attempt'> & {
  readonly sessionId: string
  readonly lesson: Lesson | undefined
  readonly files: LessonFiles | undefined
  readonly attempt: Attempt | undefined
  /** A lesson's files are loading. */
  readonly isOpening: boolean
  readonly activity: Activity
  /** The learner has done something on the open page. */
  readonly hasActed: boolean
  /** The cluster is still reacting to it. */
  readonly isSettling: boolean
  /** The latest check cannot finish, because virtual time is being held. */
  readonly isStalled: boolean
  /** The run belongs to an earlier revision of the lesson, which cannot be continued. */
  readonly isOutdated: boolean
  /** The cluster is on a talk's detour, which the engine must not follow. */
  readonly isDetached: boolean
  readonly error: string | undefined
}

export const noPlayer: Player = {
  ...idleState,
  sessionId: '',
  lesson: undefined,
  files: undefined,
  attempt: undefined,
  isOpening: false,
  activity: 'idle',
  hasActed: false,
  isSettling: false,
  isStalled: false,
  isOutdated: false,
  isDetached: false,
  error: undefined,
}

export const usePlayer = create<Player>(() => noPlayer)
