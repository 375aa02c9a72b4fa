// Speed and stepping.
import type { Target } from './target.ts'

export type Speed = number | 'story'

/** What to step to: the arrival of a message, a choice that a program makes, a change of one thing. */
export type StepGoal =
  | { readonly type: 'message' }
  | { readonly type: 'decision' }
  | { readonly type: 'change'; readonly target: Target }
