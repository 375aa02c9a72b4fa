// The rules of a lesson, as a pure function: an event gives the next state and the effects that a driver must perform.
// The page, a talk and `lesson test` are drivers. Invariant: after any order of events, the lesson can still be finished.
import type { Lesson } from '#workers/contract/lesson.ts'
import { isTeaching } from '../lesson-kind.ts'
import { type Attempt, changeEntry, countOne, type Entry, forgetFrom } from './attempt.ts'
import { branchPoint, isOwnChange } from './learner-inputs.ts'
import { activityOf, type LessonEvent, type LessonState, type Run, type Step } from './protocol.ts'
import { checkEffect, reconcile, startPage, withoutLostTime } from './reconcile.ts'
import { recordCheck } from './record-check.ts'
import { takeBack } from './skip.ts'
import { stage } from './stage.ts'
import { abandonFrom } from './step-history.ts'

export function next(lesson: Lesson, state: LessonState, run: Run, event: LessonEvent): Step {
  const applied = apply(lesson, state, run, event)
  const staged = stage(lesson, applied.state, run)
  // A page is left before the run changes, and entered after its foreground script is typed.
  const isLeaving = staged.state.entered === undefined
  return {
    state: staged.state,
    effects: isLeaving ? [...staged.effects, ...applied.effects] : [...applied.effects, ...staged.effects],
  }
}

/** Whether the driver should run a page's check by itself. The conditions of a task stay hidden until the learner has asked once. */
export function wantsRepeatedCheck(lesson: Lesson, state: LessonState, page: number): boolean {
  const { attempt, results, entered } = state
  if (!lesson.repeatsChecks || entered !== page || activityOf(state) !== 'idle' || attempt.passed.includes(page))
    return false
  if (attempt.entries[page]?.skip) return false
  return isTeaching(lesson) || (attempt.exam === undefined && results[page] !== undefined)
}

function apply(lesson: Lesson, state: LessonState, run: Run, event: LessonEvent): Step {
  const { attempt } = state
  const { page } = attempt
  const changed = (change: Partial<Attempt>): LessonState => ({ ...state, attempt: { ...attempt, ...change } })
  const only = (result: LessonState): Step => ({ state: result, effects: [] })
  const settled = (result: LessonState): Step => reconcile(lesson, { ...result, isPending: false }, run)
  switch (event.type) {
    case 'connected':
      return reconcile(lesson, { ...state, attempt: withoutLostTime(attempt, run), connection: 'live' }, run)
    case 'disconnected':
      return only({ ...onNewRun(state), connection: event.hasFailed ? 'failed' : 'opening' })
    case 'failed':
      return only({ ...state, isPending: false, isChecking: false, isRewound: false, intent: undefined })
    case 'set-up-began':
      return only(changed({ entries: [...attempt.entries.slice(0, event.page), { from: event.from }] }))
    case 'set-up-ended':
      return settled(
        changed(changeEntry(attempt, event.page, { result: { ...event.result, inputCount: run.inputs.length } })),
      )
    case 'branched':
      return settled(changed(changeEntry(attempt, event.page, { branch: event.name })))
    case 'rewound':
      return settled(state)
    case 'kept': {
      const index = attempt.entries.length - 1
      const { experiment } = attempt.entries[index] ?? {}
      if (!experiment) return only(state)
      return only(changed(changeEntry(attempt, index, { experiment: { ...experiment, branch: event.name } })))
    }
    case 'played':
      return settled(changed(changeEntry(attempt, event.page, playedEntry(attempt, run, event))))
    case 'checked':
      if (event.isRepeat && !wantsRepeatedCheck(lesson, state, event.page)) return only(state)
      return recordCheck(lesson, { ...state, isChecking: false }, event.run ?? run, event.page, event.result)
    case 'open': {
      const opened = Math.max(0, Math.min(event.page, lesson.pages.length - 1))
      const skipFrom = opened === page ? attempt.skipFrom : undefined
      return reconcile(lesson, { ...changed({ page: opened, skipFrom }), intent: undefined }, run)
    }
    case 'skip-to': {
      if (attempt.exam || !lesson.pages[event.page]) return only(state)
      const skipping = changed({ page: event.page, skipFrom: attempt.skipFrom ?? page })
      return reconcile(lesson, { ...skipping, intent: undefined }, run)
    }
    case 'cancel-skip': {
      if (attempt.skipFrom === undefined) return only(state)
      const canceled = changed({ page: attempt.skipFrom, skipFrom: undefined })
      const last = attempt.entries.at(-1)
      // A solution is cut short by the rewind that follows. Anything else runs to its end.
      return reconcile(lesson, last?.skip && last.skip.inputCount === undefined ? onNewRun(canceled) : canceled, run)
    }
    case 'done-elsewhere':
      return only(changed({ doneBefore: [...new Set([...(attempt.doneBefore ?? []), ...event.pages])] }))
    case 'try': {
      const { experiment } = attempt.entries[page] ?? {}
      const isOffered =
        lesson.pages[page]?.control && attempt.passed.includes(page) && page === attempt.entries.length - 1
      if (!isOffered || (!experiment && event.value === undefined)) return only(state)
      const trying = changed(changeEntry(attempt, page, { experiment: { ...experiment, value: event.value } }))
      // A run with a value that is no longer wanted is cut short.
      const isPlaying = experiment?.branch !== undefined && state.isPending && !state.isRewound
      return reconcile(lesson, isPlaying ? onNewRun(trying) : trying, run)
    }
    case 'start':
      return attempt.entries[page]?.result ? startPage(lesson, state, page) : only(state)
    case 'set-up-again': {
      const { from, isStarted } = attempt.entries[page] ?? {}
      if (isStarted || state.isPending) return only(state)
      // Without its result, the set-up counts as cut short, and `reconcile` rewinds it.
      const entries = from ? [...attempt.entries.slice(0, page), { from }] : attempt.entries
      return reconcile(lesson, changed({ entries }), run)
    }
    case 'predict':
      return only(changed({ predictions: { [page]: event.choice, ...attempt.predictions } }))
    case 'answer':
      return only(
        changed({
          answers: { ...attempt.answers, [event.quiz]: event.choices },
          firstAnswers: { [event.quiz]: attempt.answers[event.quiz] ?? event.choices, ...attempt.firstAnswers },
        }),
      )
    case 'hint':
      return only(changed({ hints: countOne(attempt.hints, page) }))
    case 'reveal':
      return only(changed({ isConcealed: false }))
    case 'check':
      if (activityOf(state) !== 'idle' || !lesson.pages[page]?.verify || !attempt.entries[page]?.result)
        return only(state)
      return { state: { ...state, isChecking: true }, effects: [checkEffect(state, event.patience)] }
    case 'retry': {
      const { page: index = page, fileText: text } = event
      if (!canRewind(state, index)) return only(state)
      const intent = text === undefined ? undefined : ({ type: 'restore-file', text } as const)
      if (attempt.entries[index]?.skip) return takeBack(lesson, { ...changed({ page: index }), intent }, run, index)
      const history = abandonFrom(lesson, attempt, run.inputs, index)
      return restart(
        lesson,
        { ...changed({ ...history, page: index, retries: countOne(attempt.retries, index) }), intent },
        run,
      )
    }
    case 'show-me':
      return canRewind(state, page) && !attempt.entries[page]?.skip
        ? showMe(lesson, state, run, event.script)
        : only(state)
    case 'play-model-answer': {
      if (!canRewind(state, page)) return only(state)
      const modelAnswer = { own: event.own, model: event.model }
      return rewindToStart({ ...changed({ modelAnswer, isConcealed: false }), intent: { type: 'solve' } }, true)
    }
    case 'leave-model-answer':
      return only(changed({ modelAnswer: undefined }))
    case 'end-exam':
      return only(changed({ exam: 'review', isConcealed: false }))
  }
}

function playedEntry(
  { entries }: Attempt,
  { inputs }: Run,
  { page, play: { value }, result }: Extract<LessonEvent, { type: 'played' }>,
): Partial<Entry> {
  const { length: inputCount } = inputs
  const { experiment } = entries[page] ?? {}
  if (value === undefined || !experiment) return { skip: { ...result, inputCount } }
  const played = { value, verdict: result.verdict, inputCount, lastInputMs: inputs.at(-1)?.atMs ?? 0 }
  return { experiment: { ...experiment, played } }
}

function onNewRun(state: LessonState): LessonState {
  return {
    ...state,
    generation: state.generation + 1,
    isPending: false,
    isChecking: false,
    obstacles: {},
  }
}

function canRewind({ connection, isPending, attempt }: LessonState, page: number): boolean {
  return connection === 'live' && !isPending && attempt.entries[page]?.result !== undefined
}

/** The solution is written for the cluster as the page began, so whatever the learner has changed is undone first. */
function showMe(lesson: Lesson, state: LessonState, run: Run, script: string | undefined): Step {
  const { attempt, results } = state
  const { page, entries, shown = [] } = attempt
  const hasChanged =
    branchPoint(run.inputs, entries[page]?.result?.inputCount ?? 0) !== undefined ||
    isSetUpDisturbed(lesson, attempt, run)
  const rewinds = hasChanged || results[page]?.mistakes !== undefined || page < entries.length - 1
  const solving: LessonState = {
    ...state,
    intent: { type: 'solve', script },
    attempt: {
      ...attempt,
      ...(rewinds && abandonFrom(lesson, attempt, run.inputs, page)),
      shown: [...new Set([...shown, page])],
      isConcealed: false,
    },
  }
  return rewinds ? restart(lesson, solving, run) : reconcile(lesson, solving, run)
}

/** Returns to the start of the open page, and forgets what came after it. */
function restart(lesson: Lesson, state: LessonState, run: Run): Step {
  const { attempt } = state
  const { from, result } = attempt.entries[attempt.page] ?? {}
  if (!from || !result) return { state, effects: [] }
  const earlier = forgetFrom(attempt, attempt.page)
  const withEntry = (entry: Entry): LessonState => ({
    ...state,
    attempt: { ...attempt, ...earlier, entries: [...earlier.entries, entry] },
  })
  return isSetUpDisturbed(lesson, attempt, run)
    ? reconcile(lesson, onNewRun(withEntry({ from })), run)
    : rewindToStart(withEntry({ from, result }))
}

/** A command that was typed while the open page was being set up would survive a return to the page's start. */
function isSetUpDisturbed({ pages }: Lesson, { entries, page }: Attempt, { inputs }: Run): boolean {
  const { from, result } = entries[page] ?? {}
  return inputs.slice(from?.inputCount, result?.inputCount ?? 0).some((input) => isOwnChange(input, pages[page - 1]))
}

function rewindToStart(state: LessonState, keepsResults = false): Step {
  const { entries, page } = state.attempt
  const { inputCount = 0, readyAtMs = 0 } = entries[page]?.result ?? {}
  return {
    state: { ...onNewRun(state), isPending: true, results: keepsResults ? state.results : {} },
    effects: [{ type: 'rewind', to: { inputCount, atMs: readyAtMs } }],
  }
}
