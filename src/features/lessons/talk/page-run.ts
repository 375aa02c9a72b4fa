// Runs a page's solution through the engine's Show me, and ends the run: by waiting for it, or by running ahead.
import { interrupt, onInput, pause, play, recording, seek } from '../../../bridge/commands.ts'
import { onNewTerminalOutput } from '../../../bridge/terminal-output.ts'
import { currentCluster } from '../../../state/cluster/cluster-store.ts'
import { type LoggedCommand, logOutput } from '../../../state/input/command-log.ts'
import { useCommandRequests } from '../../../state/input/command-request.ts'
import { usePlayback } from '../../../state/time/playback.ts'
import { momentOf } from '../player/moment.ts'
import { check, showSolution } from '../player/page-actions.ts'
import { usePlayer } from '../player/player-store.ts'
import { recordRun, type TalkRun, useTalk } from './talk-store.ts'

/** In real time. */
const pollMs = 80
/** In virtual time, as in `lesson test`. */
const limitMs = { command: 330_000, watch: 15_000, check: 120_000, unchecked: 15_000 }
/** In virtual time. Views show a failed request for a while, so a task that was just solved would still look broken. */
const settleMs = 4000
const watches = /^\s*watch |\s(-w|--watch|--follow|port-forward|proxy)\b|\b(logs|tail|journalctl)\s(.*\s)?-f/

/** A line is on its way to the shell. The terminal sends the next one as soon as it sees a prompt. */
let isLineInFlight = false

export function sleep(ms: number = pollMs): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}

/** Adds the terminal's output to the run that is in progress. Returns the function that stops it. */
export function logRuns(): () => void {
  const stopSending = onInput(({ type }) => {
    isLineInFlight ||= type === 'exec' || type === 'stdin'
  })
  const stopLogging = onNewTerminalOutput((output) => {
    if (output.event?.type === 'exec' || output.event?.type === 'stdin') isLineInFlight = false
    const page = usePlayer.getState().attempt?.page ?? 0
    const run = useTalk.getState().runs[page]
    // A worker that replays prints the whole run again.
    if (run && run.toMs === undefined && usePlayer.getState().activity !== 'setting-up')
      changeRun(page, { ...run, log: logOutput(run.log, output) })
  })
  return () => {
    stopSending()
    stopLogging()
  }
}

export async function startRun(page: number): Promise<void> {
  isLineInFlight = false
  changeRun(page, { fromMs: currentCluster().headMs, speed: usePlayback.getState().speed, log: [] })
  await showSolution()
}

/** Lets the run play until its commands have ended and its check has passed. Without a check, it plays until the next key. */
export async function watchRun(index: number, hasCheck: boolean, isCurrent: () => boolean): Promise<void> {
  await play()
  while (isCurrent()) {
    await sleep()
    if (!hasCheck || usePlayback.getState().isPast) continue
    const isChecked = hasPassed(index) || !usePlayer.getState().lesson?.repeatsChecks
    if (isChecked && (await areCommandsDone(index)) && isCurrent()) return finishRun(index, true)
  }
}

/** Runs ahead to the end of the run, and stops there. */
export async function finishRun(page: number, hasCheck: boolean): Promise<void> {
  await pause()
  // The page's frames lag behind the worker. A seek to their time would show the past, where no command can start.
  let headMs = await seek((await recording()).untilMs)
  let [line, sinceMs] = ['', headMs]
  while (!(await areCommandsDone(page))) {
    const running = runningCommand(page)
    if (running && running.line !== line) [line, sinceMs] = [running.line, headMs]
    const isOverdue = headMs - sinceMs > (watches.test(line) ? limitMs.watch : limitMs.command)
    if (isOverdue) await interrupt(running?.terminal)
    headMs = await seek(headMs + Math.min(5000, 100 + (headMs - sinceMs) / 2))
    // A program that ignores Ctrl-C must not stop the talk.
    if (headMs - sinceMs > 2 * limitMs.command) break
  }
  if (!hasCheck) await seek(Math.max(headMs, (runOf(page)?.fromMs ?? 0) + limitMs.unchecked))
  for (const patience of ['wait', limitMs.check, 'wait'] as const)
    if (hasCheck && !hasPassed(page)) await check(patience)
  await pause()
  const content = usePlayer.getState().lesson?.pages[page]
  // The answer to a prediction may be a state that does not last.
  if (hasCheck && !content?.prediction) await seek((await recording()).untilMs + settleMs)
  const { untilMs: toMs } = await recording()
  const momentMs = content?.moment && (await momentOf(page))
  const run = runOf(page)
  if (run) changeRun(page, { ...run, momentMs, toMs })
}

function hasPassed(page: number): boolean {
  return usePlayer.getState().attempt?.passed.includes(page) ?? false
}

/** Looks twice, because a prompt may be followed by the next line. */
async function areCommandsDone(page: number): Promise<boolean> {
  // The terminal's code may still be loading.
  while (useCommandRequests.getState().waiting.length > 0 && runOf(page)) await sleep()
  const isIdle = (): boolean => !isLineInFlight && runningCommand(page) === undefined
  if (!isIdle()) return false
  await sleep()
  return isIdle()
}

function runningCommand(page: number): LoggedCommand | undefined {
  return runOf(page)?.log.findLast(({ isDone }) => !isDone)
}

function runOf(page: number): TalkRun | undefined {
  return useTalk.getState().runs[page]
}

function changeRun(page: number, run: TalkRun): void {
  recordRun(page, run)
}
