// The review of an attempt at a task: what happened, and when.
import type { CheckResult, Lesson, Localized, SetUpResult } from './lesson.ts'
import type { Recording } from './recording.ts'

export type ReviewEntry = { readonly atMs: number } & (
  | { readonly type: 'fault' }
  | {
      readonly type: 'effect'
      readonly effect: 'created' | 'modified' | 'deleted' | 'stopped' | 'unready' | 'no-endpoints' | 'warning'
      /** `Pod shop/cart-x7k2p`, or `worker-1/kubelet`. */
      readonly subject: string
      /** An Event's reason and message, or ''. */
      readonly detail: string
    }
  | { readonly type: 'command'; readonly text: string; readonly isChange: boolean }
  /** A file was written from an editor. */
  | { readonly type: 'save'; readonly path: string }
  /** A machine was changed with the page's controls. */
  | { readonly type: 'control' }
  | {
      /** The start of a period in which requests failed. */
      readonly type: 'failures'
      readonly target: string
      readonly count: number
      readonly error: string
      /** It began after the learner's first change. */
      readonly isHarm: boolean
    }
  | { readonly type: 'recovery'; readonly target: string }
  | {
      readonly type: 'condition'
      /** `broken` and `restored` are of constraints. */
      readonly change: 'met' | 'lost' | 'broken' | 'restored' | 'mistake' | 'detour'
      readonly text: Localized
    }
  | { readonly type: 'solved' }
)

/** `run` ends where the review ends. */
export type ReviewedAttempt = {
  readonly lesson: Lesson
  readonly page: number
  readonly run: Recording
  readonly setUp: SetUpResult & { readonly inputCount: number }
}

/** A period without changes by the learner, which follows `inputCount` inputs. */
export type QuietPeriod = { readonly inputCount: number; readonly fromMs: number; readonly untilMs: number }
export type CheckSample = { readonly atMs: number; readonly result: CheckResult }

/** Each call replays the run in a cluster of its own. */
export type ReviewApi = {
  /** The fault, its effects and the failed requests. */
  findEffects(attempt: ReviewedAttempt): Promise<readonly ReviewEntry[]>
  sampleChecks(attempt: ReviewedAttempt, period: QuietPeriod): Promise<readonly CheckSample[]>
}
