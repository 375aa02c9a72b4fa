// Clients such as k9s compute ages by their own clock, and a recording has a fixed calendar. So a stored cluster lives at the
// virtual time that is the present on that calendar, and skips the time for which its server was off.
import type { Recording } from '../../workers/contract/recording.ts'
import { captureRun, encodeCapture } from '../../workers/playground/saved/capture.ts'
import { decodeCheckpoint } from '../../workers/playground/saved/decode-checkpoint.ts'
import { restoreRun } from '../../workers/playground/saved/restore-run.ts'
import type { Run } from '../../workers/playground/saved/run.ts'
import { type RunDriver, warmUpMs } from '../../workers/playground/saved/run-driver.ts'
import { epochMs } from '../../workers/simulation/process-host.ts'

/** A shorter gap is simulated, which takes seconds and keeps the log of requests. */
export const maxLagMs = 600_000
/** Certificates last a year. A cluster from the page is further behind than this, and would find them expired. */
export const maxGapMs: number = 180 * 86_400_000

/** The virtual time that the wall clock shows. */
export function presentMs(): number {
  return Date.now() - epochMs
}

/** Restores a checkpoint of the run in the present. It replaces the inputs. Undefined if no checkpoint can hold the cluster. */
export async function moveToPresent(run: Run, driver: RunDriver): Promise<Run | undefined> {
  const checkpoint = await encodeCapture(await captureRun(run, driver.giveWay), driver.giveWay)
  const { decoded } = await decodeCheckpoint({ ...run.recording(), ...(checkpoint && { checkpoint }) }, 'checkpoint')
  if (!decoded) return undefined
  run.truncate({ ...decoded.checkpoint, atMs: Math.max(run.nowMs, presentMs() - warmUpMs) })
  const recording: Recording = { ...run.recording(), choices: [] }
  return recording.base && restoreRun(recording, { checkpoint: recording.base, state: decoded.state }, driver)
}
