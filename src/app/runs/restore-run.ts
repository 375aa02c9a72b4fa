// Restores existing runs from browser storage or from the link that opened the page.

import { historyGapOf } from '#common/recording/history-gap.ts'
import type { Recording, Replayed } from '#workers/contract/recording.ts'
import { play } from '../../bridge/commands.ts'
import { NotARecording, readRecording } from '../../bridge/read-recording.ts'
import { isExamTask, newCopyOf, takeSession } from '../../features/sessions/keep-session.ts'
import { openFresh, openRun, preserveOriginal, resumeAsLeft, settleOn } from '../../features/sessions/open-run.ts'
import { claimSession } from '../../features/sessions/storage/load-session.ts'
import { readBranches } from '../../features/sessions/storage/read-branches.ts'
import { readBuffers } from '../../features/sessions/storage/read-buffers.ts'
import { IncompleteLink, unpackRun } from '../../features/share/run-link.ts'
import { noFiles } from '../../state/files/file-buffer.ts'
import { typeInTerminal } from '../../state/input/command-request.ts'
import { examKey } from '../../state/lessons/lesson.ts'
import { currentRun, watchForTraversal } from '../../state/route/history.ts'
import { readLocal } from '../../state/storage/local-json.ts'
import { showPageView } from '../../state/storage/page-view.ts'
import { readPageView } from '../../state/storage/read-page-view.ts'
import { reportRunProblem } from '../../state/storage/run-problems.ts'
import { type LeftRun, newSessionId, setRunNotice } from '../../state/storage/session.ts'
import { restoreBranches } from '../../state/time/branches.ts'
import { actionsIn } from '../../state/welcome.ts'
import { useWorkspace } from '../../state/workspace.ts'

export type FirstRun = {
  readonly recording: Recording
  /** Runs once the cluster is up. */
  readonly settle?: (replayed: Replayed) => Promise<void>
}

/** The session that was open in this tab, in its last state; undefined if it no longer exists. */
export async function runOfSession(
  id: string,
  left: LeftRun,
  unsavedName = '',
  maxReplayCost?: number,
): Promise<FirstRun | undefined> {
  const resume = resumeLater()
  const claimed = await claimSession(id)
  const session = claimed?.session
  const saved = readLeft(left.recording, readRecording) ?? session?.recording
  if (!saved) return undefined
  const recording = maxReplayCost === undefined ? saved : { ...saved, maxReplayCost }
  const name = session?.head.name ?? unsavedName
  const isTakenByOtherTab = session && Array.isArray(left.writtenAt) && !left.writtenAt.includes(session.head.revision)
  // A task has one run, so the exam continues where the other tab left it.
  if (isTakenByOtherTab && isExamTask(id))
    return (await runOfSession(currentExamSession() ?? id, { headMs: 0 })) ?? runOfSession(id, { headMs: 0 })
  if (isTakenByOtherTab && left.isSaved) return runOfSession(id, { headMs: 0 })
  const files = readBuffers(left.files) ?? session?.files
  const source = { files, isOwn: left.isOwn === true, exercise: session?.view.exercise }
  if (isTakenByOtherTab) takeSession(newCopyOf(id), name, source)
  else takeSession(id, name, { ...source, claimed })
  const futures = readLeft(left.futures, readBranches) ?? session?.futures
  if (futures) restoreBranches(futures)
  const { hash: _, ...run } = recording
  return {
    // If time advanced after the last save, the saved hash is out of date.
    recording: left.headMs > recording.untilMs ? { ...run, untilMs: left.headMs } : recording,
    settle: async (replayed) => {
      preserveOriginal(replayed)
      const { left: asLeft } = currentRun()
      // Only releases before 1.0 put a view into `left`.
      const view = left.view === undefined ? (session?.view ?? {}) : readPageView(left.view)
      if (asLeft && !files && view.tabs) showPageView({ tabs: view.tabs })
      await (asLeft ? resume(asLeft) : settleOn({ view, files: currentRun().activity ? noFiles : files }))
      // Show a notice only if the run was not restored exactly.
      const actions = actionsIn(recording.inputs).length
      if (replayed === 'different' || replayed === 'restored' || recording.version === 1 || recording.base)
        setRunNotice({
          type: 'opened',
          from: 'session',
          name,
          actions,
          replayed,
          gap: historyGapOf(recording, replayed),
          previous: undefined,
        })
    },
  }
}

function currentExamSession(): string | undefined {
  const exam = readLocal(examKey) as { current: number; tasks?: readonly { sessionId?: string }[] } | undefined
  return exam?.tasks?.[exam.current]?.sessionId
}

/** Undefined if the part is missing or unreadable, so that the stored session's is used. */
function readLeft<T>(part: unknown, read: (value: unknown) => T): T | undefined {
  try {
    return part === undefined ? undefined : read(part)
  } catch (error) {
    reportRunProblem('session', error)
    return undefined
  }
}

/** The run in a link, or the fresh cluster if the link has none. */
export async function runOfLink(hash: string, fresh: Recording): Promise<FirstRun> {
  try {
    const { recording, view, name, script } = await unpackRun(hash)
    takeSession(newSessionId(), name, { exercise: view.exercise })
    return {
      recording,
      settle: async (replayed) => {
        await settleOn({ view })
        if (script) return runScript(script)
        // An exercise's task needs the room.
        if (view.exercise && !view.missing && replayed !== 'different') return
        const actions = actionsIn(recording.inputs).length
        setRunNotice({
          type: 'opened',
          from: 'link',
          missing: view.missing,
          name,
          actions,
          replayed,
          gap: historyGapOf(recording, replayed),
          previous: undefined,
        })
      },
    }
  } catch (error) {
    return { recording: fresh, settle: async () => reportUnreadable(error) }
  }
}

/** Saves the current run as a session, and opens the link's run as a new one. */
export async function openLink(hash: string): Promise<void> {
  try {
    const shared = await unpackRun(hash)
    const { recording, name, script } = shared
    if (script) await openFresh(recording, { name, id: newSessionId(), onStarted: () => void runScript(script) })
    else await openRun(shared, 'link')
  } catch (error) {
    reportUnreadable(error)
  }
}

async function runScript(script: string): Promise<void> {
  await play()
  typeInTerminal(script)
}

function reportUnreadable(error: unknown): void {
  if (error instanceof IncompleteLink) return setRunNotice({ type: 'incomplete-link' })
  setRunNotice({ type: 'unreadable', from: 'link', at: error instanceof NotARecording ? error.message : 'link' })
}

/** Back can leave a phone's panel while the run is still opening, and the run must then not bring that panel back. */
export function resumeLater(): typeof resumeAsLeft {
  const hasMoved = watchForTraversal()
  return (left) =>
    resumeAsLeft(
      left && hasMoved() ? { ...left, panels: { ...left.panels, phone: useWorkspace.getState().phone } } : left,
    )
}
