// Brings the cluster to the attempt's page. It also repairs a set-up that a reload, Undo or a branch has cut short.
import { branchPoint } from '../../../../lesson/learner-inputs.ts'
import type { Recording } from '../../../../workers/contract/recording.ts'
import { keepRun, lessonApi, outcome, play, seek, snapshot, startOver } from '../../../bridge/commands.ts'
import { WorkerStoppedError } from '../../../bridge/guarded-link.ts'
import { currentCluster } from '../../../state/cluster-store.ts'
import { typeInTerminal } from '../../../state/command-request.ts'
import { useConnection } from '../../../state/connection.ts'
import { leaveFuture, useFutures } from '../../../state/futures.ts'
import { useLesson } from '../../../state/lesson.ts'
import { usePlayback } from '../../../state/playback.ts'
import { compareBranch } from '../../../state/shown-view.ts'
import type { Entry, Mark } from './attempt.ts'
import { updateAttempt, usePlayer } from './player-store.ts'

let queue: Promise<void> = Promise.resolve()

/** Calls run one after another. */
export function synchronize(): Promise<void> {
  queue = queue.then(catchUp).catch(reportFailure)
  return queue
}

export function isLive(): boolean {
  const { phase } = useConnection.getState().connection
  return phase === 'live' || phase === 'restored'
}

/** A stopped worker has a notice of its own. */
export function reportFailure(error: unknown): void {
  if (!(error instanceof WorkerStoppedError)) usePlayer.setState({ error: (error as Error).message, activity: 'idle' })
}

/** Scripts can run only in the present. */
export async function returnToPresent(): Promise<void> {
  if (!usePlayback.getState().isPast) return
  await seek(currentCluster().headMs)
  await play()
}

/** Restarts the cluster as it was at a mark. */
export async function rewind({ inputCount, atMs }: Mark): Promise<void> {
  const { hash: _, ...run }: Recording = snapshot()
  await startOver({ ...run, inputs: run.inputs.slice(0, inputCount), untilMs: atMs }, true)
}

/** Keeps a page's run as a branch, and returns to just before its first change. False if there is nothing to do. */
async function branchOff(index: number): Promise<boolean> {
  const entry = usePlayer.getState().attempt?.entries[index]
  if (!entry?.result || entry.branch !== undefined) return false
  const recording = await keepRun()
  const point = branchPoint(recording.inputs, entry.result.inputCount)
  if (!point) return false
  const { current: branch } = useFutures.getState()
  leaveFuture({ recording, outcome: await outcome(), partedAtMs: point.atMs }, 'forked')
  updateEntry(index, () => ({ ...entry, branch }))
  // Its worker replays while this one does.
  compareBranch(branch)
  await rewind(point)
  return true
}

/** Lets the learner start on a page that is set up. */
export function startPage(index: number): void {
  const foreground = usePlayer.getState().lesson?.pages[index]?.foreground
  updateEntry(index, (entry) => ({ ...entry, isStarted: true }))
  logIn()
  if (foreground) typeInTerminal(foreground, false, true)
}

async function catchUp(): Promise<void> {
  const { sessionId } = usePlayer.getState()
  for (;;) {
    const { lesson, attempt, sessionId: currentId } = usePlayer.getState()
    if (!lesson || !attempt || currentId !== sessionId || !isLive()) return
    const { length } = snapshot().inputs
    const broken = attempt.entries.findIndex(({ result }) => !result || result.inputCount > length)
    const cut = attempt.entries[broken]
    if (cut) {
      updateAttempt(({ entries, passed, page, exam }) => ({
        entries: entries.slice(0, broken),
        passed: passed.filter((index) => index < broken),
        page: exam === 'running' ? page : Math.min(page, broken),
      }))
      if (length > cut.from.inputCount) await rewind(cut.from)
      continue
    }
    const index = attempt.entries.length
    const last = attempt.entries.at(-1)
    if (last && !last.isStarted && (index <= attempt.page || !hasWarnings(index - 1))) startPage(index - 1)
    if (index > attempt.page) {
      logIn()
      return usePlayer.setState({ activity: 'idle' })
    }
    usePlayer.setState({ activity: 'setting-up' })
    await returnToPresent()
    if (lesson.pages[index]?.comparison && (await branchOff(index - 1))) continue
    const before = index === 0 ? { inputs: [], untilMs: 0 } : await keepRun()
    const from = { inputCount: before.inputs.length, atMs: before.untilMs }
    if (usePlayer.getState().sessionId !== sessionId) return
    updateEntry(index, () => ({ from }))
    const result = await lessonApi().setUpPage(lesson, index)
    const { inputs } = await keepRun()
    if (usePlayer.getState().sessionId !== sessionId) return
    updateEntry(index, () => ({ from, result: { ...result, inputCount: inputs.length } }))
  }
}

export function hasWarnings(index: number): boolean {
  const { lesson, attempt } = usePlayer.getState()
  const problems = attempt?.entries[index]?.result?.problems ?? []
  return problems.length > 0 || (index === 0 && lesson?.replacedBackend !== undefined)
}

function logIn(): void {
  const cluster = usePlayer.getState().lesson?.cluster
  useLesson.setState({ login: cluster?.needsSsh ? undefined : cluster?.login })
}

function updateEntry(index: number, change: (entry: Entry) => Entry): void {
  updateAttempt(({ entries }) => {
    const entry = change(entries[index] ?? { from: { inputCount: 0, atMs: 0 } })
    return { entries: [...entries.slice(0, index), entry, ...entries.slice(index + 1)] }
  })
}
