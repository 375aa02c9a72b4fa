// Replaces the current run with another. The current run is stored first, and the other is a session of its own.
import { historyGapOf } from '#common/recording/history-gap.ts'
import type { Recording, Replayed } from '#workers/contract/recording.ts'
import { discardKeys, markClusterLeft, switchCluster, useClusterSwitch } from '../../bridge/cluster-switch.ts'
import { pause, play, recording, seek, setSpeed, snapshot, startOver } from '../../bridge/commands.ts'
import { saveFiles } from '../../bridge/files/connect-files.ts'
import { useConnection } from '../../state/cluster/connection.ts'
import { noFiles, type SavedFiles } from '../../state/files/file-buffer.ts'
import { currentRun, enterRun, leaveRun } from '../../state/route/history.ts'
import type { VisitedRun } from '../../state/route/visited-runs.ts'
import { showPageView } from '../../state/storage/page-view.ts'
import { newSessionId, rememberTab, type SessionHead, setRunNotice, useSession } from '../../state/storage/session.ts'
import { forgetBranches, restoreBranches } from '../../state/time/branches.ts'
import { actionsIn, hasOwnWork } from '../../state/welcome.ts'
import { changeWorkspace } from '../../state/workspace.ts'
import { describeCluster } from './describe-cluster.ts'
import {
  continueInCopy,
  currentWriter,
  hasWork,
  keepSession,
  noteRun,
  type SessionSource,
  takeSession,
} from './keep-session.ts'
import type { SessionFile } from './session-file.ts'
import type { Session } from './storage/session-store.ts'

type FreshOptions = {
  readonly name?: string
  /** Of a lesson's or a link's session. Without one, the cluster is the user's own. */
  readonly id?: string
  /** Without them, the editor of the user's own cluster opens on an example. */
  readonly files?: SavedFiles
  /** Not called if the user stays with the current run, or the new one fails to start. */
  readonly onStarted?: () => void
}

type Opener = (previous: SessionHead | undefined) => Promise<void>

/** A first visit opens no session. */
const loadStorage = () => import('./storage/load-session.ts')

/** Counts the requests for a run. One that stops the worker of the request before is no Cancel by the user. */
let requestCount = 0

/** Opens a run from a link or a file. */
export function openRun(run: SessionFile, from: 'link' | 'file'): Promise<void> {
  return leaveCurrent((previous) => open(run, from, previous, { files: run.files ?? noFiles, isOwn: from === 'file' }))
}

/** Starts opening a stored session. False: it is gone or unreadable. */
export function openSession(id: string): Promise<boolean> {
  return switchCluster(async () => {
    const session = await (await loadStorage()).loadSession(id)
    if (session) void leaveCurrent((previous) => openStored(id, previous))
    return session !== undefined
  })
}

/** Opens a stored session without a notice, as this tab left it, and waits for it. False: it is gone or unreadable. */
export function continueSession(id: string, onReplayed?: (replayed: Replayed) => void): Promise<boolean> {
  return switchCluster(() => continueStored(id, onReplayed))
}

async function continueStored(id: string, onReplayed?: (replayed: Replayed) => void): Promise<boolean> {
  requestCount++
  const { loadSession, claimSession } = await loadStorage()
  const session = await loadSession(id)
  if (!session) return false
  await leaveCurrent(async () => {
    // Leaving has stored the current run, which may be this session.
    const claimed = await claimSession(id)
    const stored = claimed?.session ?? session
    switchTo(runOf(stored), { claimed, files: stored.files }, id)
    const { activity, left } = currentRun()
    const opening = startOver(stored.recording)
    // Otherwise the clock would run between the end of the replay and the pause.
    if (!activity && left?.playing === false) void pause().catch(() => undefined)
    const replayed = await opening
    if (!replayed) return
    onReplayed?.(replayed)
    // A lesson arranges the page for its step.
    if (activity) return
    if (!stored.files && stored.view.tabs) showPageView({ tabs: stored.view.tabs })
    await resumeAsLeft(left)
  })
  return true
}

export function openFresh(fresh: Recording, { name = '', id, files, onStarted }: FreshOptions = {}): Promise<void> {
  return leaveCurrent(async (previous) => {
    switchTo({ name, recording: fresh, view: {} }, { files, isOwn: id === undefined }, id)
    const request = requestCount
    if (await startOver(fresh)) onStarted?.()
    else await returnIfCanceled(previous, request)
  })
}

/** Opens the current run again after that failed or was canceled. */
export async function retryOpening(): Promise<void> {
  const run = snapshot()
  const replayed = await startOver(run)
  if (!replayed) return
  preserveOriginal(replayed)
  const { name } = useSession.getState()
  setRunNotice({
    type: 'opened',
    from: 'session',
    name,
    actions: actionsIn(run.inputs).length,
    replayed,
    gap: historyGapOf(run, replayed),
    previous: undefined,
  })
}

/** A run that did not open whole continues as a copy, so that autosave does not replace the stored one. */
export function preserveOriginal(replayed: Replayed): void {
  if (replayed === 'different') continueInCopy()
}

/** Restores the view that a run was saved with. Its buffers, if it has them, are newer than the view's tabs. */
export async function settleOn({ view, files }: Pick<SessionFile, 'view' | 'files'>): Promise<void> {
  const { tabs: _, file: __, ...rest } = view
  showPageView(files ? rest : view)
  if (view.atMs !== undefined) await seek(view.atMs)
}

/** Restores a run's panels, selection and pace. The address has its view. A run that this tab has not had open plays at Auto speed. */
export async function resumeAsLeft(left: VisitedRun['left']): Promise<void> {
  if (left) {
    const { view: _, ...view } = left.view
    showPageView(view)
    changeWorkspace(left.panels)
  }
  if (currentRun().activity) return
  await setSpeed(left?.speed ?? 'story')
  await (left?.playing === false ? pause() : play())
}

/** Stores the current run and continues. If it cannot be stored, asks the user first. */
function leaveCurrent(next: Opener): Promise<void> {
  return switchCluster(() => storeAndOpen(next))
}

async function storeAndOpen(next: Opener): Promise<void> {
  requestCount++
  const writer = currentWriter()
  if (hasOwnWork(snapshot())) await saveFiles()
  const [current] = await Promise.all([recording(), describeCluster()])
  // An earlier request has opened its run meanwhile, and `current` must not be stored as that.
  if (writer !== currentWriter()) return storeAndOpen(next)
  const previous = await keepSession(current)
  leaveRun(current)
  if (previous || !hasWork(current)) return next(previous)
  discardKeys('entered')
  setRunNotice({ type: 'would-lose', go: () => void switchCluster(() => next(undefined)) })
}

async function openStored(id: string, previous: SessionHead | undefined, request = requestCount): Promise<void> {
  const claimed = await (await loadStorage()).claimSession(id)
  if (claimed && request === requestCount) await open(runOf(claimed.session), 'session', previous, { claimed })
}

async function open(
  run: SessionFile,
  from: 'link' | 'file' | 'session',
  previous: SessionHead | undefined,
  source: SessionSource,
): Promise<void> {
  const { name } = run
  switchTo(run, source)
  const request = requestCount
  const replayed = await startOver(run.recording)
  if (replayed) {
    preserveOriginal(replayed)
    await settleOn(run)
    setRunNotice({
      type: 'opened',
      from,
      name,
      actions: actionsIn(run.recording.inputs).length,
      replayed,
      gap: historyGapOf(run.recording, replayed),
      missing: run.view.missing,
      previous,
    })
  } else await returnIfCanceled(previous, request)
}

async function returnIfCanceled(previous: SessionHead | undefined, request: number): Promise<void> {
  const { connection } = useConnection.getState()
  const isCanceled = connection.phase === 'failed' && connection.why === 'canceled'
  if (!isCanceled || !previous || request !== requestCount) return
  discardKeys('entered')
  await openStored(previous.id, undefined)
}

function switchTo(
  run: SessionFile,
  source: SessionSource,
  id = source.claimed?.session.head.id ?? newSessionId(),
): void {
  enterRun(() => takeSession(id, run.name, { ...source, exercise: run.view.exercise }))
  // The caller restarts the worker in this task, which clears the terminals.
  queueMicrotask(markClusterLeft)
  import('../../state/route/focus-place.ts')
    .then(({ focusPlace }) => useClusterSwitch.getState().hasKeys || focusPlace())
    .catch(() => undefined)
  setRunNotice(undefined)
  forgetBranches()
  if (run.futures) restoreBranches(run.futures)
  noteRun(run.recording)
  if (source.claimed) rememberTab(id)
}

function runOf(session: Session): SessionFile {
  return { ...session, name: session.head.name }
}
