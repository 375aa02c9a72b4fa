// What passes between the engine and a driver.
import type { CheckResult, Lesson, PagePlay, PlayResult, SetUpResult } from '#workers/contract/lesson.ts'
import type { Speed } from '#workers/contract/playback.ts'
import type { Problem } from '#workers/contract/problems.ts'
import type { RecordedInput } from '#workers/contract/recording.ts'
import type { Attempt, Mark } from './attempt.ts'

/** What the engine may know of the cluster. */
export type Run = { readonly inputs: readonly RecordedInput[]; readonly nowMs: number }

/** Why the page's own commands no longer work. */
export type DeadEnd =
  /** `object` is `Kind/name`. */
  | { readonly type: 'missing'; readonly object: string }
  | { readonly type: 'command'; readonly line: string; readonly error: string }
  | { readonly type: 'directory'; readonly line: string; readonly error: string; readonly directory: string }
  /** One has failed in a shell that the learner has left open. */
  | { readonly type: 'shell' }
  /** `line` is the lesson's command that sets it. */
  | { readonly type: 'variable'; readonly name: string; readonly line: string }
  /** All of them have run, and a goal is still open. */
  | { readonly type: 'goal' }
  /** The goals are met in a way that the page's observation does not know. */
  | { readonly type: 'unseen' }
  /** What the page is about can no longer happen. */
  | { readonly type: 'missed' }

export type Obstacle = {
  /** `problem`: the learner has caused one that the page does not expect. `overdue`: the check has waited for too long. */
  readonly type: 'problem' | 'overdue' | 'dead-end'
  /** Always set for the type `dead-end`. It can also be the cause of a problem. */
  readonly deadEnd?: DeadEnd
  /** The reasons to show. There are none where finding them is the task. */
  readonly problems: readonly Problem[]
  /** If Show me has not helped: the page to repeat, because this one may lack what that should have left. */
  readonly earlierPage: number | undefined
  /** The learner's problems, including those that a diagnosis does not name. */
  readonly problemIds: readonly string[]
  /** The run's number of inputs when they were first reported. */
  readonly inputCount: number
  /** Waiting may help after all: no cause is known, or the learner has tried a repair, which a back-off can delay for minutes. */
  readonly maySkip: boolean
}

/** Only `attempt` survives a reload. */
export type LessonState = {
  readonly attempt: Attempt
  /** The latest check of each page. */
  readonly results: Readonly<Record<number, CheckResult>>
  /** Why waiting will not make a page's latest check pass. */
  readonly obstacles: Readonly<Record<number, Obstacle | undefined>>
  readonly connection: 'opening' | 'live' | 'failed'
  /** Counts the runs. The outcome of an effect that began on an earlier run is discarded. */
  readonly generation: number
  /** A `setUp`, `play`, `branch`, `rewind` or `restore` is in progress. There is at most one. */
  readonly isPending: boolean
  readonly isChecking: boolean
  /** The run has returned to the start of its last page, and that page has not been entered or played since. */
  readonly isRewound: boolean
  /** The page that is on screen and ready for the learner. */
  readonly entered: number | undefined
  /** The speed that was last set for a step. A learner's own choice holds until a step asks for another. */
  readonly speed: Speed | undefined
  /** What follows once the page is ready again. */
  readonly intent:
    | { readonly type: 'solve'; readonly script?: string | undefined }
    | { readonly type: 'restore-file'; readonly text: string }
    | undefined
}

export type LearnerEvent =
  | { readonly type: 'open'; readonly page: number }
  /** Opens a later page, after playing the solutions of the unsolved pages before it. */
  | { readonly type: 'skip-to'; readonly page: number }
  | { readonly type: 'cancel-skip' }
  /** The pages before this one were finished on another computer. */
  | { readonly type: 'done-elsewhere'; readonly pages: readonly number[] }
  /** Plays the solved page again with a value of its control. Undefined returns to the learner's own run. */
  | { readonly type: 'try'; readonly value: number | undefined }
  /** Accepts the warnings of the page's set-up. */
  | { readonly type: 'start' }
  /** Repeats the open page's failed set-up, on the cluster as it was before. It is no new attempt at the page. */
  | { readonly type: 'set-up-again' }
  | { readonly type: 'predict'; readonly choice: number }
  /** `quiz` is `page.quiz`. */
  | { readonly type: 'answer'; readonly quiz: string; readonly choices: readonly number[] }
  | { readonly type: 'hint' }
  /** Shows a concealed diagram. */
  | { readonly type: 'reveal' }
  | { readonly type: 'check'; readonly patience: number | 'wait' }
  /** Starts a page again, by default the open one. `fileText` keeps the learner's edits. */
  | { readonly type: 'retry'; readonly page?: number; readonly fileText?: string | undefined }
  /** A talk passes the first part of the solution as `script`, and types the others itself. */
  | { readonly type: 'show-me'; readonly script?: string }
  /** Solves the page on the branch `model`, after the driver has kept the run as `own`. */
  | { readonly type: 'play-model-answer'; readonly own: string; readonly model: string }
  | { readonly type: 'leave-model-answer' }
  | { readonly type: 'end-exam' }

export type DriverEvent =
  /** The cluster accepts inputs: at first, and after a reload, Undo or a change of branch. */
  | { readonly type: 'connected' }
  | { readonly type: 'disconnected'; readonly hasFailed?: boolean }
  | { readonly type: 'set-up-began'; readonly page: number; readonly from: Mark }
  | { readonly type: 'set-up-ended'; readonly page: number; readonly result: SetUpResult }
  | { readonly type: 'branched'; readonly page: number; readonly name: string }
  | { readonly type: 'rewound' }
  | { readonly type: 'kept'; readonly name: string }
  | { readonly type: 'played'; readonly page: number; readonly play: PagePlay; readonly result: PlayResult }
  /** `isRepeat` for a check that the driver ran by itself, which `wantsRepeatedCheck` allows. */
  | {
      readonly type: 'checked'
      readonly page: number
      readonly result: CheckResult
      readonly isRepeat?: boolean
      /** The run when the check ended, if the result has been held back since. */
      readonly run?: Run
    }
  /** An effect could not be performed. */
  | { readonly type: 'failed' }

export type LessonEvent = LearnerEvent | DriverEvent

export type Effect =
  /** The driver reports `set-up-began`, and then `set-up-ended`. */
  | { readonly type: 'setUp'; readonly page: number }
  /** Keeps the run for a comparison, and reports `branched`. */
  | { readonly type: 'branch'; readonly page: number; readonly at: Mark }
  /** Reports `rewound`. */
  | { readonly type: 'rewind'; readonly to: Mark }
  /** Keeps the run as a branch, ahead of a rewind to `at`. Reports `kept`. */
  | { readonly type: 'keep'; readonly at: Mark }
  /** Discards the run for the one that was kept, or rewinds if that is gone. Reports `rewound`. */
  | { readonly type: 'restore'; readonly branch: string | undefined; readonly otherwise: Mark }
  /** Reports `played`. */
  | { readonly type: 'play'; readonly page: number; readonly play: PagePlay }
  /** Reports `checked`. */
  | {
      readonly type: 'check'
      readonly page: number
      readonly patience: number | 'wait'
      readonly sinceMs: number
      readonly knownProblems: readonly string[]
    }
  | { readonly type: 'type'; readonly script: string; readonly role: 'foreground' | 'solution' }
  | { readonly type: 'writeFile'; readonly name: string; readonly text: string }
  | { readonly type: 'setSpeed'; readonly speed: Speed }
  /** Shows a page's view and file, beside the branch to compare with, if any. */
  | { readonly type: 'enter'; readonly page: number; readonly sinceMs: number; readonly branch: string | undefined }
  | { readonly type: 'leave' }
  /** Stops time until the learner's next input. */
  | { readonly type: 'pause' }
  /** A page's check has passed for the first time. */
  | { readonly type: 'passed'; readonly page: number }

export type Step = { readonly state: LessonState; readonly effects: readonly Effect[] }

export type Driver = {
  readonly lesson: Lesson
  /** Undefined once the driver has left this attempt. */
  state(): LessonState | undefined
  run(): Run
  commit(state: LessonState): void
  /** Resolves to the event that the effect ends with, if it has one. */
  perform(effect: Effect): Promise<DriverEvent | undefined>
}

/** The state of an attempt that has just been started or read from storage. */
export const idleState: Omit<LessonState, 'attempt'> = {
  results: {},
  obstacles: {},
  connection: 'opening',
  generation: 0,
  isPending: false,
  isChecking: false,
  isRewound: false,
  entered: undefined,
  speed: undefined,
  intent: undefined,
}

export type Activity = 'setting-up' | 'checking' | 'idle'

export function activityOf({ connection, isPending, isChecking }: LessonState): Activity {
  return isPending || connection === 'opening' ? 'setting-up' : isChecking ? 'checking' : 'idle'
}
