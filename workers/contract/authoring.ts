// What the authoring dialog reads from a run's history.
import type { Localized } from './lesson.ts'

export type ObjectCheck = {
  /** `%value%` stands for `value` here and in `command`, and `%s%` for its plural ending. */
  readonly text: Localized
  readonly command: string
  readonly value?: string | undefined
  /** The cluster reaches it by itself, so the learner waits for it. */
  readonly isEventual?: boolean
  /** It did not hold when it was offered, and perhaps never will. */
  readonly isUnreached?: boolean
}

/** The virtual times of a step in the run. */
export type StepSpan = {
  /** When each of its actions started. */
  readonly actionsMs: readonly number[]
  readonly lastChangeMs: number | undefined
  /** Undefined if the step lasts until now. */
  readonly endMs: number | undefined
}

export type StepSurvey = {
  readonly checks: readonly ObjectCheck[]
  /** The causes of the problems that appeared during the step. */
  readonly problems: readonly string[]
  /** For how long the user's objects kept changing after the step's last change. */
  readonly settlingMs: number
  /** The history no longer has the step, so the checks are those of the present. */
  readonly isExpired: boolean
}

export type AuthoringApi = { surveyStep(span: StepSpan): Promise<StepSurvey> }
