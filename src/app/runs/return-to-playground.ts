import type { Recording } from '#workers/contract/recording.ts'
import { continueSession, openFresh, preserveOriginal, resumeAsLeft } from '../../features/sessions/open-run.ts'
import { lastPlayground, type VisitedRun } from '../../state/route/visited-runs.ts'
import { defaultRecording } from './default-recording.ts'
import { fetchShop, welcomeToShop, withShop } from './shop-run.ts'

/** Returns to the run that this tab had open before, however many lessons lie between, or else opens the first screen. */
export async function returnToPlayground(): Promise<void> {
  const run = lastPlayground()
  if (!run || !(await continueSession(run.sessionId, preserveOriginal))) await startAgain(run)
}

/** Opens an untouched cluster as it began, or else the first screen. */
export async function startAgain(run: VisitedRun | undefined): Promise<void> {
  const start = run?.activity ? undefined : run?.start
  const empty = start ? recordingOfStart(start) : defaultRecording('')
  const shop = start?.hasShop === false ? undefined : await fetchShop()
  const onStarted = (): void => {
    if (shop !== undefined) welcomeToShop(shop)
    void resumeAsLeft(start && run?.left)
  }
  await openFresh(shop === undefined ? empty : withShop(empty, shop), { onStarted })
}

export function recordingOfStart({ seed, topology }: NonNullable<VisitedRun['start']>): Recording {
  return { version: 2, seed, topology, inputs: [], untilMs: 0 }
}
