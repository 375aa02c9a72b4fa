// Starts and leaves lessons. The player follows the page's session: it shows a lesson whenever the session has an attempt.

import { sectionOf } from '#common/lesson/catalog.ts'
import { dockLines } from '#common/lesson/dock-lines.ts'
import { editionId } from '#common/lesson/editions/edition-id.ts'
import { type Attempt, isOutdated, isPredicting, newAttempt, solvedCount } from '#common/lesson/engine/attempt.ts'
import { isDiagnosis, isPresentable, isTeaching } from '#common/lesson/lesson-kind.ts'
import { lessonRecording } from '#common/lesson/lesson-topology.ts'
import { mainPane } from '#common/lesson/main-pane.ts'
import { parsePuzzleKey, seedInKey } from '#common/lesson/puzzles/puzzle-key.ts'
import { pageOfStep } from '#common/lesson/step-number.ts'
import { switchCluster } from '#src/bridge/cluster-switch.ts'
import { play, setSpeed, stopWorker } from '#src/bridge/commands.ts'
import { abandonHeldInputs, areInputsHeld, holdInputs } from '#src/bridge/held-inputs.ts'
import { preparedLesson } from '#src/bridge/standby/prepared-lesson.ts'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { textOf } from '#src/i18n/text.ts'
import { useConnection } from '#src/state/cluster/connection.ts'
import { clearLesson, logOut, publishStep } from '#src/state/lessons/lesson.ts'
import { publishModes } from '#src/state/mode/lesson-modes.ts'
import { can, pageLayout } from '#src/state/mode/use-can.ts'
import { nameSubjects } from '#src/state/narration/name-subjects.ts'
import { endTour } from '#src/state/narration/tour.ts'
import { usePreferences } from '#src/state/preferences.ts'
import { currentRun } from '#src/state/route/history.ts'
import { requestPersistentStorage } from '#src/state/storage/persistent-storage.ts'
import { newSessionId, useSession } from '#src/state/storage/session.ts'
import { usePlayback } from '#src/state/time/playback.ts'
import { listParts, suggestAspect, usePartChoice } from '#src/state/views/drawn-parts.ts'
import { changeWorkspace, closeOverlay, useWorkspace } from '#src/state/workspace.ts'
import type { Lesson } from '#workers/contract/lesson.ts'
import type { Recording } from '#workers/contract/recording.ts'
import { useProgress } from '../catalog/progress.ts'
import { askBeforeHomework } from '../homework/ask-student.ts'
import { assignedSeed } from '../homework/assignment-store.ts'
import { isSiteLesson, loadSiteCatalog, runTalk, useLibrary } from '../sources/library.ts'
import { localize } from '../text/localize.ts'
import { attemptForStep, doneInGroup } from './attempt-for-step.ts'
import { currentLesson, lessonOfAttempt, lessonToBegin } from './attempt-lesson.ts'
import { dispatch, storeAttempt, whenSetUp } from './driver.ts'
import { beginLookup, endLookup, stepBeforeLookup } from './lookup.ts'
import { isPausedUntilInput, pauseUntilInput } from './pause-until-input.ts'
import {
  abandonSetUp,
  attachLesson,
  awaitsSetUp,
  closePlayer,
  markOpening,
  markOutdated,
  moveToSession,
  openAttempt,
  usePlayer,
} from './player-store.ts'
import { isLive, reportFailure } from './run-control.ts'
import { runHost } from './run-host.ts'
import { leaveStage } from './stage.ts'
import { applyRequest, type StepRequest } from './step-request.ts'
import { applySpeedReset, endStepSpeed } from './step-speed.ts'
import {
  findAttempts,
  forgetAttempt,
  loadAttempt,
  othersInGroup,
  removeAttempt,
  type StoredAttempt,
  saveAttempt,
  saveChange,
  saveProgress,
} from './stored-attempt.ts'

type Options = {
  readonly seed?: number | undefined
  /** Ignores an attempt in progress. */
  readonly isFresh?: boolean
  /** The task's number in the exam. */
  readonly examTask?: number
  /** Presents the lesson, in an attempt of its own. */
  readonly isTalk?: boolean
  /** The run of a new attempt, in place of the lesson's own cluster. */
  readonly recording?: Recording | undefined
  /** The step to open: its name, or its number in the panel. */
  readonly step?: number | string | undefined
  /** The steps before it were finished on another computer. */
  readonly isResumed?: boolean
  /** The learner only looks something up, and keeps their place in the course. Default: true for a link to a step. */
  readonly isLookup?: boolean
}
type NewRun = { readonly sessionId: string; readonly name: string; readonly recording: Recording }
type PreparedLesson = {
  readonly lesson: Lesson
  readonly savedSessionId: string | undefined
  enter(): void
  /** Stores a new attempt, and returns the run that the caller must open. */
  begin(): NewRun
}

/** The session whose pace has been set. Later changes are the learner's. */
let pacedSessionId = ''
/** The session of a new attempt, until it is shown. */
let begunSessionId = ''
/** The earlier attempt that the newest one does not replace. */
let keptSessionId: string | undefined
/** The step that was asked for, until its lesson is shown. */
let requested: (StepRequest & { readonly key: string }) | undefined

usePlayer.subscribe(publish)
usePlayer.subscribe((player) => holdInputs('set-up', awaitsSetUp(player)))
usePlayer.subscribe(({ lesson }, before) => {
  if (!before.lesson || lesson === before.lesson) return
  leaveStage()
  endStepSpeed(before)
})
usePreferences.subscribe(publish)
useLibrary.subscribe(publish)
usePartChoice.subscribe(({ showsEverything }, before) => showsEverything !== before.showsEverything && publish())
usePlayback.subscribe(
  ({ isPast }, before) => isPast !== before.isPast && pageLayout().instructions === 'lesson' && publish(),
)
useConnection.subscribe(({ connection }, before) => {
  if (connection === before.connection) return
  applySpeedReset()
  if (isLive()) void resumeOnCluster()
  else if (usePlayer.getState().lesson) {
    logOut()
    void dispatch({ type: 'disconnected', hasFailed: connection.phase === 'failed' })
  }
})

export function randomSeed(): number {
  return 1 + ((crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % 999_999)
}

/** Reads a lesson. Whoever opens it calls `enter`, so that `step` opens once the new session or the saved one is shown. */
export async function prepareLesson(key: string, options: Options): Promise<PreparedLesson> {
  const { seed, isFresh = false, examTask, isTalk = false, step, isResumed, recording: given } = options
  const assigned = examTask === undefined ? await assignedSeed(key, seed) : undefined
  const waiting = preparedLesson()?.lesson
  const anySeed = waiting?.id === key ? waiting.seed : randomSeed()
  // A class sees the names that its teacher saw in the rehearsal.
  const ownSeed = seedInKey(key) ?? seed ?? (isTalk ? 1 : (assigned ?? anySeed))
  const { lesson, files } = await (isTalk
    ? currentLesson(key, ownSeed)
    : lessonToBegin(key, ownSeed, examTask && examTask - 1))
  if (isTalk && !isPresentable(lesson)) throw new Error(textOf(lessonText).player.notPresentable)
  const open = usePlayer.getState()
  const isOpen =
    step !== undefined && open.attempt?.key === key && !open.attempt.exam && isTalk === Boolean(open.attempt.isTalk)
  const isHomework = assigned !== undefined && seed === assigned
  const [homework] = isHomework ? findAttempts([key], assigned) : []
  const storedId = examTask === undefined && !isTalk ? (homework ?? useProgress.getState()[key])?.sessionId : undefined
  const earlierId = isOpen && (seed ?? open.attempt?.seed) === open.attempt?.seed ? open.sessionId : storedId
  const earlier = earlierId === undefined ? undefined : loadAttempt(earlierId)
  const isUnfinished = async (sessionId: string, attempt: Attempt): Promise<boolean> => {
    const { lesson: own } = await lessonOfAttempt({ sessionId, attempt })
    if (isOutdated(own, attempt)) return !useProgress.getState()[key]?.isDone
    // Finished homework opens as it was left, and so does a finished lesson for a link to one of its steps.
    const isLinked =
      step !== undefined && (pageOfStep(own, step) !== undefined || pageOfStep(lesson, step) === undefined)
    return isLinked || attempt.seed === assigned || solvedCount(own, attempt) < own.pages.length
  }
  const isWanted = earlierId && earlier && !isFresh && (seed ?? earlier.seed) === earlier.seed
  const saved = isWanted && (await isUnfinished(earlierId, earlier)) ? earlier : undefined
  const keepsOrder = examTask === undefined && (await assignedSeed(key, saved?.seed ?? ownSeed)) !== undefined
  const isCourse = examTask === undefined && !isTalk
  const { isLookup = step !== undefined && !isResumed } = options
  const wanted = step ?? (isCourse && !isLookup ? stepBeforeLookup(key, lesson, saved) : undefined)
  const from = saved && earlierId ? { sessionId: earlierId, attempt: saved } : undefined
  const isMoving = from && wanted !== undefined && isCourse && !keepsOrder && !isResumed
  const own = isMoving ? await lessonOfAttempt(from) : { lesson, files }
  const target = isMoving ? await attemptForStep(own.lesson, from, wanted) : from
  return {
    lesson,
    savedSessionId: target?.sessionId,
    enter() {
      if (isCourse && isLookup) beginLookup(key, lesson, saved)
      else if (isCourse) endLookup(key)
      if (wanted !== undefined) requested = { key, step: wanted, isResumed, keepsOrder }
    },
    begin() {
      const sessionId = newSessionId()
      const { recording, entries } = given ? { recording: given, entries: [] } : startingPoint(own.lesson)
      begunSessionId = sessionId
      // A link or an assignment has asked for another seed, which is no request to restart.
      keptSessionId = isWanted || isFresh ? undefined : storedId
      saveAttempt(sessionId, {
        ...newAttempt(key, own.lesson, examTask !== undefined),
        entries,
        ...(isSiteLesson(key) && { edition: editionId(own.files) }),
        ...(isTalk && { isTalk }),
        ...(isMoving && target !== from && joinGroup(from, pageOfStep(own.lesson, wanted) ?? 0)),
      })
      const name = examTask === undefined ? localize(lesson.title) : textOf(lessonText).exam.sessionName(examTask)
      return { sessionId, name, recording }
    },
  }
}

/** The fields of a new attempt that opens `page` beside the one that the learner leaves. */
function joinGroup({ sessionId, attempt }: StoredAttempt, page: number): Partial<Attempt> {
  const { group = sessionId, skipFrom = attempt.page } = attempt
  saveChange(sessionId, attempt, { group })
  return { group, page, skipFrom }
}

/** An empty run, or the one in which a standby has already set up the first page. */
function startingPoint(lesson: Lesson): Pick<Attempt, 'entries'> & Pick<NewRun, 'recording'> {
  const prepared = preparedLesson()
  if (!prepared || JSON.stringify(prepared.lesson) !== JSON.stringify(lesson))
    return { recording: lessonRecording(lesson), entries: [] }
  const { recording, result } = prepared
  const from = { inputCount: 0, atMs: 0 }
  return { recording, entries: [{ from, result: { ...result, inputCount: recording.inputs.length } }] }
}

/** Continues the attempt in progress, or starts a new one. Rejects if the lesson cannot be read. */
export function startLesson(key: string, options: Options = {}): Promise<void> {
  return switchCluster(() => openLesson(key, options))
}

async function openLesson(key: string, options: Options): Promise<void> {
  if (!options.isTalk && (await askBeforeHomework(key, options.seed, () => startLesson(key, options)))) return
  markOpening(true)
  requested = undefined
  const { savedSessionId, enter, begin } = await prepareLesson(key, options).finally(() => markOpening(false))
  enter()
  closeOverlay()
  if (savedSessionId === useSession.getState().id) {
    openRequestedStep()
    return showPlayer()
  }
  abortSetUp()
  if (savedSessionId && (await runHost().resume(savedSessionId))) return
  const { sessionId, name, recording } = begin()
  await runHost().open(recording, name, sessionId)
}

export function leaveLesson(): Promise<void> {
  abortSetUp()
  return switchCluster(() => runHost().returnToPlayground())
}

/** Call when the page has switched to another session. */
export async function followSession(): Promise<void> {
  const { id } = useSession.getState()
  const player = usePlayer.getState()
  if (id === player.sessionId) return
  const attempt = loadAttempt(id)
  if (!attempt && player.attempt && isLive()) {
    // The run goes on under a new ID, because another tab has taken its session.
    moveToSession(id)
    storeAttempt(player.attempt, player.attempt)
    // The effects that are in progress belong to the old ID.
    void dispatch({ type: 'disconnected' })
    return resumeOnCluster()
  }
  // They were meant for the cluster that is being left, unless an exam was already on its way to this one.
  if (awaitsSetUp(player) && !areInputsHeld('task')) abandonHeldInputs()
  openAttempt(id, attempt)
  pacedSessionId = ''
  logOut()
  if (!attempt) {
    if (useWorkspace.getState().right === 'lesson') changeWorkspace({ right: 'editor', phone: 'diagram' })
    return leaveStage()
  }
  showPlayer()
  // The catalog says how the lesson's chapter presents it.
  void loadSiteCatalog().catch(() => undefined)
  try {
    const { lesson, files } = await lessonOfAttempt({ sessionId: id, attempt })
    if (usePlayer.getState().sessionId !== id) return
    if (isOutdated(lesson, attempt)) return markOutdated()
    const earlierId = attempt.exam || attempt.isTalk ? undefined : useProgress.getState()[attempt.key]?.sessionId
    attachLesson(lesson, files)
    if (!attempt.isTalk) requestPersistentStorage()
    const isNew = attempt.entries.length === 0 || id === begunSessionId
    if (id === begunSessionId) begunSessionId = ''
    const pages = doneInGroup(lesson, { sessionId: id, attempt })
    if (pages.length > 0) void dispatch({ type: 'done-elsewhere', pages })
    saveProgress(id, lesson, isNew)
    // The lesson may have lost pages since the attempt began.
    void dispatch({ type: 'open', page: attempt.page })
    openRequestedStep()
    // A new attempt replaces the one before, so that the list of sessions has each edition of a lesson once.
    if (earlierId && earlierId !== id && earlierId !== keptSessionId && isNew) {
      const earlier = loadAttempt(earlierId)
      const isBeside = attempt.group !== undefined
      if (earlier && !isBeside && earlier.edition === attempt.edition && !isOutdated(lesson, earlier))
        void removeUnlessHomework(earlierId, earlier).catch(reportFailure)
    }
    await resumeOnCluster()
  } catch (error) {
    reportFailure(error)
    abandonSetUp()
  }
}

function openRequestedStep(): void {
  const { lesson, attempt } = usePlayer.getState()
  if (!lesson || !requested || requested.key !== attempt?.key) return
  const request = requested
  requested = undefined
  applyRequest(request)
}

/** An earlier attempt at homework may be the best one. */
async function removeUnlessHomework(sessionId: string, attempt: Attempt): Promise<void> {
  if ((await assignedSeed(attempt.key, attempt.seed)) !== undefined) return
  for (const one of [{ sessionId }, ...othersInGroup({ sessionId, attempt })]) await removeAttempt(one.sessionId)
}

/** Leaves the lesson, and goes on with its run as an ordinary session. */
export function keepAsSession(): Promise<void> {
  forgetAttempt(useSession.getState().id)
  closePlayer()
  return followSession()
}

/** A worker that runs a long script would keep the next run waiting, and the inputs that wait for it would go to that run. */
export function abortSetUp(): void {
  abandonHeldInputs()
  if (usePlayer.getState().activity !== 'idle') stopWorker('canceled')
}

async function resumeOnCluster(): Promise<void> {
  const { lesson, attempt, sessionId, isDetached } = usePlayer.getState()
  if (!lesson || !attempt || isDetached || !isLive() || sessionId !== useSession.getState().id) return
  await dispatch({ type: 'connected' })
  await whenSetUp()
  if (sessionId !== usePlayer.getState().sessionId) return
  if (pacedSessionId === sessionId || !isLive()) return
  pacedSessionId = sessionId
  // Story pace slows each command down for the diagram, which only our own lessons point at.
  const { speed } = usePlayback.getState()
  const isForDiagram = lesson.isNative && !attempt.isConcealed
  const isDefault = usePlayer.getState().speed === undefined && (speed === 'story' || speed === 1 || speed === 2)
  if (attempt.exam === 'running' || isDefault) await setSpeed(isForDiagram ? 'story' : 1)
  // A talk, a board and an exam pause and play by their own rules.
  if (currentRun().left?.playing === false && can('controlTime') && !attempt.isTalk) await pauseUntilInput()
  else if (!isPausedUntilInput()) await play()
}

function showPlayer(): void {
  endTour()
  changeWorkspace({
    right: 'lesson',
    isRightOpen: true,
    bottom: 'terminal',
    isBottomOpen: true,
    phone: 'lesson',
    isStage: false,
  })
}

function hasBasicControls({ key, isTalk }: Attempt): boolean {
  // The timeline has the way back from the past.
  if (isTalk || usePartChoice.getState().showsEverything || usePlayback.getState().isPast) return false
  const { site = [], imports } = useLibrary.getState()
  return sectionOf([...site, ...imports.flatMap(({ sections }) => sections)], key)?.hasBasicControls === true
}

function publish(): void {
  const { lesson, attempt, activity, results } = usePlayer.getState()
  const page = attempt && lesson?.pages[attempt.page]
  listParts(page?.parts)
  suggestAspect(page?.aspect)
  const observed = (attempt && results[attempt.page]?.evidence?.names) ?? []
  const focus = [...(page?.focus ?? []), ...observed.map((name) => `Pod/${name}`)]
  // An outline could give a task's answer away.
  nameSubjects(attempt?.exam === 'running' ? [] : focus, page?.objects)
  if (!attempt) return clearLesson()
  const isPassed = attempt.passed.includes(attempt.page)
  const pane = page && !attempt.isTalk ? mainPane(page) : undefined
  // A diagnosis could answer the open prediction, or the question of a step that hides its captions.
  const hasOpenQuestion =
    lesson !== undefined &&
    !lesson.puzzle &&
    pane !== 'problems' &&
    !isPassed &&
    (isPredicting(lesson, attempt) || page?.captions?.isShown === false)
  const notes = attempt.exam === 'running' ? undefined : page?.notes
  const isDiagnosing = lesson !== undefined && isDiagnosis(lesson, attempt.page) && !isPassed
  const isAsking = lesson !== undefined && !attempt.isTalk && isPredicting(lesson, attempt)
  // The review and the model answer show how the fault came about.
  const isAnswerShown = attempt.exam === 'review' || attempt.modelAnswer !== undefined
  if (page?.moves || parsePuzzleKey(attempt.key)) publishModes(['board'])
  else
    publishModes([
      attempt.exam === 'running' ? 'exam' : lesson?.puzzle ? 'puzzle' : 'lesson',
      (!lesson || isDiagnosing) && (isAnswerShown ? 'challenge' : 'diagnosis'),
      hasOpenQuestion && !isAsking && 'challenge',
      isAsking && (hasOpenQuestion ? 'prediction' : 'informed-prediction'),
      attempt.isConcealed && 'concealed',
      hasBasicControls(attempt) && 'basic',
      attempt.isTalk === true && 'talk',
    ])
  const shownPane = isPassed && pane === 'editor' ? 'view' : pane
  publishStep({
    pane: shownPane,
    dockLines: page && dockLines(page, shownPane),
    focus: page?.focus ?? [],
    hasCheck: page?.verify !== undefined,
    // A task is concealed instead, and whoever reveals it asks for the captions.
    captions: isDiagnosing && isTeaching(lesson) ? { omitted: [], ...page?.captions, isShown: false } : page?.captions,
    moment: page?.moment,
    hidesReplay: attempt.key === runTalk.key,
    hidesHistory: attempt.isTalk === true,
    stepStartMs: attempt.entries[attempt.page]?.result?.readyAtMs ?? 0,
    ...(!attempt.isTalk && { slideSpan: undefined }),
    setUpInputCount: attempt.entries.at(-1)?.result?.inputCount ?? Number.POSITIVE_INFINITY,
    firstLogin: lesson && !lesson.cluster.needsSsh && !attempt.entries[0]?.isStarted ? lesson.cluster.login : undefined,
    scriptOwner: lesson && activity !== 'idle' ? localize(lesson.title) : '',
    notes: notes ? localize(notes) : '',
  })
}
