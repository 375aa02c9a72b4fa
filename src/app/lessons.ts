// Connects the lesson player to sessions. Every entry into lessons goes through this module.

import { openingChapters } from '../../common/lesson/catalog.ts'
import { lessonRecording } from '../../common/lesson/lesson-topology.ts'
import { puzzleKey } from '../../common/lesson/puzzles/puzzle-key.ts'
import type { Recording } from '../../workers/contract/recording.ts'
import { selectCatalogTab } from '../features/lessons/catalog/catalog-store.ts'
import { importDropped, lessonOfLink, showProblem } from '../features/lessons/catalog/open-source.ts'
import { askBeforeHomework } from '../features/lessons/homework/ask-student.ts'
import { scormLaunch } from '../features/lessons/host-capabilities.ts'
import { lessonOfAttempt } from '../features/lessons/player/attempt-lesson.ts'
import { followSession as follow, prepareLesson, startLesson } from '../features/lessons/player/player.ts'
import { keepNextPrepared, nextUnstartedLesson } from '../features/lessons/player/prepare-next.ts'
import { keepPlacePublished } from '../features/lessons/player/publish-place.ts'
import { setRunHost } from '../features/lessons/player/run-host.ts'
import { loadAttempt } from '../features/lessons/player/stored-attempt.ts'
import { loadSiteCatalog, useLibrary } from '../features/lessons/sources/library.ts'
import { takeSession } from '../features/sessions/keep-session.ts'
import { continueSession, openFresh } from '../features/sessions/open-run.ts'
import { loadSession } from '../features/sessions/storage/load-session.ts'
import { removeSession } from '../features/sessions/storage/manage-sessions.ts'
import { asLookup } from '../state/route/history.ts'
import type { Route } from '../state/route/route.ts'
import { changeWorkspace, openOverlay } from '../state/workspace.ts'
import { type FirstRun, runOfSession } from './runs/restore-run.ts'
import { returnToPlayground } from './runs/return-to-playground.ts'

export { returnToStep } from '../features/lessons/player/enter-step.ts'
export { abortSetUp, leaveLesson } from '../features/lessons/player/player.ts'

setRunHost({
  open: (recording, name, id) => openFresh(recording, { name, id }),
  resume: continueSession,
  returnToPlayground,
  load: loadSession,
  remove: removeSession,
})
keepNextPrepared(nextUnstartedLesson)
keepPlacePublished()
if (scormLaunch()) {
  // The editor behind the assignment would load Monaco as soon as the pointer is over it.
  changeWorkspace({ isRightOpen: false })
  import('../features/lessons/scorm/lms-report.ts').then(({ startReporting }) => startReporting(), showProblem)
}

export function followSession(): Promise<void> {
  return follow()
}

export function openLesson(key: string, { step, isTalk = false }: Route): Promise<void> {
  return asLookup(() => startLesson(key, { isTalk, isLookup: true, step })).catch(showProblem)
}

/** Starts the first lesson of the site's course. */
export async function startFirstLesson(): Promise<void> {
  try {
    await loadSiteCatalog()
    const { site = [] } = useLibrary.getState()
    const first = site[openingChapters(site).length]?.lessons[0]
    if (first) await startLesson(first.key)
  } catch (error) {
    showProblem(error)
  }
}

export function startFirstPuzzle(): Promise<void> {
  return startLesson(puzzleKey({ name: 'scheduler' })).catch(showProblem)
}

export function openIncidents(): void {
  selectCatalogTab('incidents')
  openOverlay('lessons')
}

export function openDropped(source: File | FileSystemDirectoryEntry): Promise<void> {
  return importDropped(source)
}

/** Opens the lesson of the address in a page that already has a run. */
export async function openLink(): Promise<void> {
  const link = await lessonOfLink().catch(showProblem)
  if (link) await startLesson(link.key, link).catch(showProblem)
}

/** Restarts a lesson that was reloaded before its first autosave. Imports and exam tasks have no link to open again. */
export async function runOfAttempt(sessionId: string, name: string): Promise<FirstRun | undefined> {
  const attempt = loadAttempt(sessionId)
  if (!attempt) return undefined
  try {
    const recording = lessonRecording((await lessonOfAttempt({ sessionId, attempt })).lesson)
    takeSession(sessionId, name)
    return { recording }
  } catch (error) {
    return showProblem(error)
  }
}

/** The run of the lesson that the address names, so that no other cluster has to boot first. */
export async function runOfLessonLink(fresh: Recording): Promise<FirstRun> {
  try {
    const link = await lessonOfLink()
    if (!link || (!link.isTalk && (await askBeforeHomework(link.key, link.seed, () => startLesson(link.key, link)))))
      return { recording: fresh }
    const { savedSessionId, enter, begin } = await prepareLesson(link.key, link)
    enter()
    const saved = savedSessionId && (await runOfSession(savedSessionId, { headMs: 0 }))
    if (saved) return saved
    const { sessionId, name, recording } = begin()
    takeSession(sessionId, name)
    return { recording }
  } catch (error) {
    showProblem(error)
    return { recording: fresh }
  }
}
