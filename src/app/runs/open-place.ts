// Opens the run of a place: that of the page's address, of a history entry, or of a route that a feature has asked for.
import type { Recording } from '#workers/contract/recording.ts'
import { continueSession, preserveOriginal } from '../../features/sessions/open-run.ts'
import { currentRun } from '../../state/route/history.ts'
import { isLessonLink, isRunLink, type Route } from '../../state/route/route.ts'
import { activityOf, type VisitedRun } from '../../state/route/visited-runs.ts'
import type { TabSession } from '../../state/storage/session.ts'
import { homeView, openView } from '../../state/views/shown-view.ts'
import { changeWorkspace } from '../../state/workspace.ts'
import { type FirstRun, openLink, resumeLater, runOfLink, runOfSession } from './restore-run.ts'
import { recordingOfStart, startAgain } from './return-to-playground.ts'
import { shopRun } from './shop-run.ts'

/** The run that this tab had open at the address, or else the one that the address names. Undefined if there is neither. */
export async function runOfAddress(
  fresh: Recording,
  tab: TabSession | undefined,
  visited: VisitedRun | undefined,
): Promise<FirstRun | undefined> {
  const { search, hash } = location
  const restored = tab && (await runOfSession(tab.id, tab.left, tab.name))
  if (restored) return restored
  if (isRunLink(hash)) return runOfLink(hash, fresh)
  if (isLessonLink(search, hash)) return (await import('../lessons.ts')).runOfLessonLink(fresh)
  if (tab && activityOf(tab.id)) return (await import('../lessons.ts')).runOfAttempt(tab.id, tab.name)
  if (!visited?.start || visited.activity) return undefined
  const resume = resumeLater()
  const empty = recordingOfStart(visited.start)
  return {
    recording: visited.start.hasShop ? await shopRun(empty) : empty,
    settle: () => resume(visited.left),
  }
}

export async function openRoute({ lesson, view, ...options }: Route): Promise<void> {
  if (lesson !== undefined) return (await import('../lessons.ts')).openLesson(lesson, options)
  if (view === undefined && currentRun().activity) return (await import('../lessons.ts')).leaveLesson()
  openView(view ?? homeView)
  changeWorkspace({ phone: 'diagram' })
}

/** After Back, Forward or a pasted link. A run that is no longer stored opens from the address. */
export async function reopenRun(run: VisitedRun | undefined): Promise<void> {
  const { search, hash } = location
  if (document.fullscreenElement) void document.exitFullscreen()
  if (run && currentRun().activity) (await import('../lessons.ts')).abortSetUp()
  if (run && (await continueSession(run.sessionId, preserveOriginal))) return
  if (isRunLink(hash)) return openLink(hash)
  if (!isLessonLink(search, hash)) return startAgain(run)
  // The catalog opens over a cluster of its own.
  if (run && !run.activity) await startAgain(run)
  await (await import('../lessons.ts')).openLink()
}
