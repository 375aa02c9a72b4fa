// Chooses the initial run: the one that this history entry showed before a reload, the one in the URL, the user's last cluster, or a
// fresh one, which runs the shop unless the URL describes a cluster. The code to read the first three is loaded on demand.

import type { Recording } from '#workers/contract/recording.ts'
import { onInput, snapshot } from '../../bridge/commands.ts'
import { describeCluster } from '../../features/sessions/describe-cluster.ts'
import {
  currentWriter,
  journalRun,
  keepSession,
  newCopyOf,
  noteRun,
  startAutosave,
  unstoredOriginal,
} from '../../features/sessions/keep-session.ts'
import { buffers } from '../../state/files/buffers.ts'
import { can } from '../../state/mode/use-can.ts'
import { leaveRun, runOfEntry } from '../../state/route/history.ts'
import { isLessonLink, isRunLink, viewOf, withoutView } from '../../state/route/route.ts'
import { lastPlayground } from '../../state/route/visited-runs.ts'
import { localKeys } from '../../state/storage/local-json.ts'
import {
  forgetTab,
  lastSession,
  rememberTab,
  sessionOfTab,
  setRunNotice,
  useSession,
} from '../../state/storage/session.ts'
import { greetStudent, otherStudents, useStudent } from '../../state/student.ts'
import { savedBranches } from '../../state/time/branches.ts'
import { dismissWelcome, hasOwnWork, useWelcome } from '../../state/welcome.ts'
import { openOverlay } from '../../state/workspace.ts'
import { defaultRecording } from './default-recording.ts'
import type { FirstRun } from './restore-run.ts'
import { shopRun } from './shop-run.ts'

export async function firstRun(): Promise<FirstRun> {
  greetStudent(runOfEntry() === undefined)
  addEventListener('pagehide', handOverRun)
  // On a slow device, the first command can end before the first autosave.
  onInput(() => {
    openedId = useSession.getState().id
    journalRun(snapshot())
  })
  if (localKeys().includes('wheelhouse.set-aside-work'))
    await (await import('../../features/sessions/storage/migrate-set-aside.ts')).migrateSetAside().catch(reportError)
  const hasEarlierBuffers = localKeys().some((key) => key.startsWith('wheelhouse.files'))
  const recovered = hasEarlierBuffers && (await (await import('./recover-files.ts')).recoverFiles().catch(reportError))
  const { recording, settle } = await chooseRun()
  noteRun(recording)
  startAutosave()
  return {
    recording,
    settle: async (replayed) => {
      await settle?.(replayed)
      const { id, notice } = useSession.getState()
      if (recovered && recovered.id !== id && !notice && can('manageSessions'))
        setRunNotice({ type: 'recovered', session: recovered })
    },
  }
}

async function chooseRun(): Promise<FirstRun> {
  const { search, hash } = location
  // The site's own address leads to this tab's playground, as the logo does.
  const isHome = withoutView(search) + hash === '' && !sessionOfTab(undefined)
  const visited = runOfEntry() ?? (isHome ? lastPlayground() : undefined)
  const tab = sessionOfTab(visited?.sessionId)
  const fresh = defaultRecording(search)
  const restored =
    (tab || isRunLink(hash) || isLessonLink(search, hash)) &&
    (await (await import('./open-place.ts')).runOfAddress(fresh, tab, visited))
  if (restored) return restored
  if (/[?&](seed|topology|workers|kubernetes|fake)\b/.test(search)) return { recording: fresh }
  const firstScreen = async (): Promise<FirstRun> => ({ recording: await shopRun(fresh) })
  // A view's address, such as `?view=service:shop`, is about the first screen.
  if (viewOf(search) !== undefined || !can('manageSessions')) return firstScreen()
  // Several students use this computer, and the last one's cluster must not open for the next.
  const isAnyone = !useStudent.getState().isConfirmed && otherStudents().length > 0
  if (isAnyone) openOverlay('student')
  return lastSession() ? (await import('./resume-last.ts')).resumeLast(firstScreen, isAnyone) : firstScreen()
}

/** The last session that opened successfully. */
let openedId: string | undefined

/** Autosaves the current run. */
export function keepRun(recording: Recording): void {
  openedId = useSession.getState().id
  if (useWelcome.getState().stage === 'invitation' && hasOwnWork(recording)) dismissWelcome()
  void keepSession(recording)
  void describeCluster()
}

/** Hands the run to the next page load, including what IndexedDB had no time to store. */
function handOverRun(): void {
  buffers.save()
  const { id, kept } = useSession.getState()
  // A run that is still opening is opened from its source again.
  if (openedId !== id && kept === 'not-yet') return
  const recording = snapshot()
  journalRun(recording)
  // A run whose original has no copy yet must not replace it after the reload.
  const nextId = unstoredOriginal() ? newCopyOf(id) : id
  leaveRun(recording, nextId)
  // An untouched cluster is not worth reopening, nor is the run before it.
  const { latest, revisions, isSaved } = currentWriter()
  if (!latest) return forgetTab()
  const left = { headMs: recording.untilMs, writtenAt: revisions, isSaved, isOwn: latest.head.isOwn }
  const { files } = latest
  // As much as fits.
  for (const parts of [{ recording, files, futures: savedBranches() }, { recording, files }, { recording }])
    if (rememberTab(nextId, { ...left, ...parts })) return
  leaveRun(recording)
  rememberTab(id, left)
}
