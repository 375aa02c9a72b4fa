// Replaces the current run with another. The current run is stored first, and the other is a session of its own.
import type { Recording } from '../../../workers/contract.ts'
import { recording, seek, startOver } from '../../bridge/commands.ts'
import { useConnection } from '../../state/connection.ts'
import { forgetFutures, restoreFutures } from '../../state/futures.ts'
import { type PageView, showPageView } from '../../state/page-view.ts'
import { newSessionId, rememberTab, type SessionHead, setRunNotice } from '../../state/session.ts'
import { keepSession, takeSession } from './keep-session.ts'
import { loadSession, type Session } from './session-store.ts'

export type Run = { readonly name: string; readonly recording: Recording; readonly view: PageView }

/** Opens a run from a link or a file. */
export function openRun(run: Run, from: 'link' | 'file'): Promise<void> {
  return leaveCurrent((previous) => open(run, from, previous))
}

/** Starts opening a stored session. False: it is gone or unreadable. */
export async function openSession(id: string): Promise<boolean> {
  const session = await loadSession(id)
  if (session) void leaveCurrent((previous) => open(runOf(session), 'session', previous, session))
  return session !== undefined
}

export function openFresh(fresh: Recording): Promise<void> {
  return leaveCurrent(async () => {
    switchTo('')
    await startOver(fresh)
  })
}

/** Restores the view that a run was saved with. */
export async function settleOn(view: PageView): Promise<void> {
  showPageView(view)
  if (view.atMs !== undefined) await seek(view.atMs)
}

/** Stores the current run and continues. If it cannot be stored, asks the user first. */
async function leaveCurrent(next: (previous: SessionHead | undefined) => Promise<void>): Promise<void> {
  const current = await recording()
  const previous = await keepSession(current)
  if (previous || current.inputs.length === 0) await next(previous)
  else setRunNotice({ type: 'would-lose', go: () => void next(undefined) })
}

async function open(
  run: Run,
  from: 'link' | 'file' | 'session',
  previous: SessionHead | undefined,
  stored?: Session,
): Promise<void> {
  const { name } = run
  switchTo(name, stored)
  const replayed = await startOver(run.recording)
  if (replayed) {
    await settleOn(run.view)
    setRunNotice({ type: 'opened', from, name, actions: run.recording.inputs.length, replayed, previous })
    return
  }
  const { connection } = useConnection.getState()
  const isCanceled = connection.phase === 'failed' && connection.why === 'canceled'
  const back = isCanceled && previous && (await loadSession(previous.id))
  if (back) await open(runOf(back), 'session', undefined, back)
}

function switchTo(name: string, stored?: Session): void {
  takeSession(stored?.head.id ?? newSessionId(), name, stored?.head.savedAt)
  setRunNotice(undefined)
  forgetFutures()
  if (!stored) return
  restoreFutures(stored.futures)
  rememberTab(stored.head.id)
}

function runOf(session: Session): Run {
  return { ...session, name: session.head.name }
}
