// Opens the first run and connects the stores to it. Nothing here renders, so e2e/page runs the same start-up in Node.js.
import type { Frame } from '../workers/contract/frame.ts'
import type { Recording } from '../workers/contract/recording.ts'
import { listenToLessons } from './app/lesson-entry.ts'
import { listenToDrops } from './app/runs/dropped-run.ts'
import { firstRun, keepRun } from './app/runs/first-run.ts'
import { onActing, setConnected } from './bridge/commands.ts'
import type { ClusterLink } from './bridge/connect.ts'
import { type Connected, connect } from './bridge/connection.ts'
import { connectFiles } from './bridge/files/connect-files.ts'
import { continueFromHere } from './bridge/fork.ts'
import { offerScripting } from './bridge/scripting.ts'
import { followTerminal } from './bridge/terminal-output.ts'
import { storeBuffers } from './features/manifest-editor/store-buffers.ts'
import { followErasure } from './features/sessions/erase-work.ts'
import { didCrashWhileOpening, markWhileOpening } from './features/sessions/storage/crash-marker.ts'
import { followCluster } from './state/cluster/cluster-store.ts'
import { followRoute } from './state/route/history.ts'
import { useSession } from './state/storage/session.ts'
import { useWelcome } from './state/welcome.ts'
import { speak } from './state/wording.ts'

/** Resolves when the page can be rendered. The cluster may still be opening, until `settled` resolves. */
export async function startPage(link: () => ClusterLink): Promise<{ readonly settled: Promise<void> }> {
  listenToLessons()
  const { recording, settle } = await firstRun()
  followRoute({
    reopen: async (run) => (await import('./app/runs/open-place.ts')).reopenRun(run),
    enterStep: async (step, isLookup) => (await import('./app/lessons.ts')).returnToStep(step, isLookup),
  })
  const wouldCrashAgain =
    recording.untilMs > 0 &&
    useWelcome.getState().stage === 'none' &&
    (await didCrashWhileOpening(useSession.getState().id))
  markWhileOpening()
  const connected = begin(recording, link)
  if (wouldCrashAgain) connected.stop('interrupted')
  onActing(() => continueFromHere())
  const settled = connected.begun.then(async (replayed) => {
    if (!replayed) return
    await settle?.(replayed)
    await connected.keep().catch(() => undefined)
  })
  listenToDrops()
  connectFiles()
  offerScripting()
  storeBuffers()
  followErasure()
  // If the catalog cannot be loaded, the page is in English.
  await speak().catch(() => undefined)
  return { settled }
}

function begin(recording: Recording, link: () => ClusterLink): Connected {
  const follow = (frame: Frame) => {
    followTerminal(frame.terminal, frame.number === 1)
    followCluster(frame)
  }
  const connected = connect(recording, link, follow, keepRun)
  setConnected(connected)
  return connected
}
