// A talk is an attempt of its own, in a session that is removed afterward. The teacher's progress is never touched.
import { readDraft } from '../../../state/lessons/lesson-drafts.ts'
import { usePreferences } from '../../../state/preferences.ts'
import { useSession } from '../../../state/storage/session.ts'
import { openOverlay } from '../../../state/workspace.ts'
import { abortSetUp, startLesson } from '../player/player.ts'
import { runHost } from '../player/run-host.ts'
import { removeAttempt } from '../player/stored-attempt.ts'
import { noTalk, type SavedTalk, savedTalk, useTalk } from './talk-store.ts'

let returnId: string | undefined

/** Ending the talk returns to the current run. */
export function startTalk(key: string): Promise<void> {
  rememberReturn()
  return startLesson(key, { isTalk: true })
}

export function rememberReturn(): void {
  returnId = useSession.getState().id
}

/** The stored talk of a session. Otherwise a new one, which takes the place of the stored one. */
export function talkOf(sessionId: string): SavedTalk {
  const saved = savedTalk()
  if (saved?.sessionId === sessionId) return saved
  if (saved) void removeAttempt(saved.sessionId).catch(reportError)
  return { ...noTalk, sessionId, returnId, language: usePreferences.getState().language }
}

export async function endTalk(): Promise<void> {
  const [{ returnId: previous }, { id }] = [useTalk.getState(), useSession.getState()]
  if (document.fullscreenElement) void document.exitFullscreen()
  abortSetUp()
  if (!previous || !(await runHost().resume(previous))) await runHost().openDefault()
  else if (readDraft(previous)) openOverlay('lesson-author')
  if (useSession.getState().id !== id) await removeAttempt(id)
}

/** Without permission for full screen, the stage fills the window. */
export function toggleFullScreen(): void {
  if (document.fullscreenElement) void document.exitFullscreen()
  else document.documentElement.requestFullscreen?.().catch(() => undefined)
}
