// Performs the lesson engine's effects on the page. The rules are in common/lesson/engine.

import type { Attempt } from '#common/lesson/engine/attempt.ts'
import { drive } from '#common/lesson/engine/drive.ts'
import {
  activityOf,
  type DriverEvent,
  type Effect,
  type LessonEvent,
  type LessonState,
} from '#common/lesson/engine/protocol.ts'
import { keepRun, lessonApi, outcome, play, setSpeed, snapshot } from '#src/bridge/commands.ts'
import { saveFiles, withoutSaving } from '#src/bridge/files/connect-files.ts'
import { currentCluster } from '#src/state/cluster/cluster-store.ts'
import { typeInTerminal, typeOnLessonMachine } from '#src/state/input/command-request.ts'
import { logInTo } from '#src/state/lessons/lesson.ts'
import { pageLayout } from '#src/state/mode/use-can.ts'
import { dismissNotice, leaveBranch, useBranches } from '#src/state/time/branches.ts'
import { compareBranch } from '#src/state/views/shown-view.ts'
import type { Lesson } from '#workers/contract/lesson.ts'
import { endLookup } from './lookup.ts'
import { holdPicture, isPausedUntilInput, pauseUntilInput } from './pause-until-input.ts'
import { commitEngineState, usePlayer } from './player-store.ts'
import { isLive, reportFailure, restoreBranch, returnToPresent, rewind } from './run-control.ts'
import { runLines } from './run-lines.ts'
import { enterPage, leavePage } from './stage.ts'
import { beginSetUp, replaceText, yieldFile } from './step-file.ts'
import { saveChange, saveProgress } from './stored-attempt.ts'

/** The page that was left had paused the cluster. A worker that is replaced at that moment would hand the pause on. */
let wasHeld = false

/** Changes the attempt at once. Resolves when the effects have ended, or the worker has been replaced; see `whenSetUp`. */
export async function dispatch(event: LessonEvent): Promise<void> {
  const { lesson, sessionId } = usePlayer.getState()
  if (!lesson) return
  const state = (): LessonState | undefined => {
    const { attempt, ...player } = usePlayer.getState()
    return attempt && player.sessionId === sessionId && player.lesson === lesson ? { ...player, attempt } : undefined
  }
  const driver = {
    lesson,
    state,
    run: () => ({ inputs: isLive() ? snapshot().inputs : [], nowMs: currentCluster().headMs }),
    commit(changed: LessonState) {
      const before = state()?.attempt
      // Writes reach other tabs with a delay, so a write after each background check could replace their newer progress.
      if (before && JSON.stringify(before) !== JSON.stringify(changed.attempt)) storeAttempt(before, changed.attempt)
      commitEngineState(changed, activityOf(changed))
    },
    perform: (effect: Effect) => perform(lesson, effect),
  }
  await drive(driver, event).catch(reportFailure)
}

/** Resolves once the open page is set up, which may be on another worker than the one on which an event began. */
export function whenSetUp(): Promise<void> {
  return new Promise((resolve) => {
    const look = (): void => {
      if (usePlayer.getState().activity === 'setting-up') return
      stop()
      resolve()
    }
    const stop = usePlayer.subscribe(look)
    look()
  })
}

/** Stores what has changed, and the progress that follows from it. */
export function storeAttempt(before: Attempt, attempt: Attempt): void {
  const { sessionId, lesson } = usePlayer.getState()
  saveChange(sessionId, before, attempt)
  if (lesson) saveProgress(sessionId, lesson)
  // Whoever solves a step is working on the lesson.
  const hasSolved = attempt.passed.length > before.passed.length || attempt.answers !== before.answers
  if (hasSolved && !attempt.exam && !attempt.isTalk) endLookup(attempt.key)
}

/** A solution, as typed into a new terminal. */
export function solutionScript({ solution = '' }: { readonly solution: string | undefined }): string {
  const cluster = usePlayer.getState().lesson?.cluster
  return cluster?.needsSsh ? `ssh ${cluster.login}\n${solution}` : solution
}

async function perform(lesson: Lesson, effect: Effect): Promise<DriverEvent | undefined> {
  switch (effect.type) {
    case 'setUp':
      return setUp(lesson, effect.page)
    case 'branch': {
      const name = await keepAsBranch(effect.at.atMs)
      // Its worker replays while this one does.
      compareBranch(name)
      return { type: 'branched', page: effect.page, name }
    }
    case 'rewind':
      await rewind(effect.to)
      if (wasHeld) await play()
      return { type: 'rewound' }
    case 'keep': {
      const name = await keepAsBranch(effect.at.atMs)
      // The control has its own way back.
      if (usePlayer.getState().attempt?.entries.at(-1)?.experiment) dismissNotice()
      return { type: 'kept', name }
    }
    case 'restore':
      if (!(await restoreBranch(effect.branch))) await rewind(effect.otherwise)
      if (wasHeld) await play()
      return { type: 'rewound' }
    case 'play': {
      await returnToPresent()
      if (effect.play.value === undefined) yieldFile(lesson.pages[effect.page]?.file?.name)
      const result = await withoutSaving(lessonApi().playPage(lesson, effect.page, effect.play))
      await keepRun()
      return { ...effect, type: 'played', result }
    }
    case 'check': {
      const { page, patience, sinceMs, knownProblems } = effect
      await returnToPresent()
      await saveFiles()
      const result = await lessonApi().checkPage(lesson, page, patience, sinceMs, knownProblems)
      // The engine reads the run's time and inputs.
      await keepRun()
      return { type: 'checked', page, result }
    }
    case 'type':
      await type(lesson, effect)
      break
    case 'writeFile':
      await replaceText(effect.text)
      break
    case 'setSpeed':
      void setSpeed(effect.speed).catch(reportFailure)
      break
    case 'enter':
      wasHeld = false
      logIn(lesson)
      enterPage(lesson, effect, dispatch)
      break
    case 'leave':
      wasHeld = isPausedUntilInput()
      leavePage()
      break
    case 'pause':
      await pauseUntilInput()
      break
    case 'passed':
      // A talk stops the cluster by itself.
      if (pageLayout().workspace !== 'slides') void holdPicture(lesson, effect.page).catch(() => undefined)
  }
  return undefined
}

/** Returns the name under which the run is kept. */
async function keepAsBranch(partedAtMs: number): Promise<string> {
  const { current: name } = useBranches.getState()
  leaveBranch({ recording: await keepRun(), outcome: await outcome(), partedAtMs })
  return name
}

async function setUp(lesson: Lesson, page: number): Promise<DriverEvent | undefined> {
  const { sessionId, generation } = usePlayer.getState()
  await returnToPresent()
  if (page > 0) await saveFiles()
  const before = page === 0 ? { inputs: [], untilMs: 0 } : await keepRun()
  const now = usePlayer.getState()
  if (now.sessionId !== sessionId || now.generation !== generation) return undefined
  await dispatch({ type: 'set-up-began', page, from: { inputCount: before.inputs.length, atMs: before.untilMs } })
  beginSetUp(lesson)
  yieldFile(lesson.pages[page]?.file?.name)
  const result = await withoutSaving(lessonApi().setUpPage(lesson, page))
  await keepRun()
  return { type: 'set-up-ended', page, result }
}

async function type(lesson: Lesson, { script, role }: Extract<Effect, { type: 'type' }>): Promise<void> {
  if (lesson.pages[0]?.moves) return void runLines(script).catch(reportFailure)
  logIn(lesson)
  if (role === 'foreground') return typeInTerminal(script, false, true)
  await returnToPresent()
  await play()
  // An imported step may go on where the one before has logged in.
  if (lesson.isNative) typeOnLessonMachine(solutionScript({ solution: script }))
  else typeInTerminal(solutionScript({ solution: script }))
}

function logIn({ cluster }: Lesson): void {
  logInTo(cluster.needsSsh ? undefined : cluster.login)
}
