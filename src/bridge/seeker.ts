// Seeks while the pointer drags: one request at a time, always to the latest position.
import { rebuildableBase } from '#common/recording/history-gap.ts'
import { currentCluster } from '../state/cluster/cluster-store.ts'
import { delayInputs, isOpening, seek, snapshot } from './commands.ts'

let wanted: number | undefined
/** The frame at which the pending seek was requested, or 0 if none. A replaced run never responds. */
let askedAtFrame = 0
let latestMs = 0
let isRebuilding = false
/** The base of the run whose replay gave another result. */
let divergedBase: string | undefined

export function hasEarlierPast(): boolean {
  const base = currentBase()
  return base !== undefined && base !== divergedBase
}

/** Where the latest seek leads while it is under way, so that a quick second key press continues from there. */
export function positionMs(): number {
  const { frame, nowMs } = currentCluster()
  return askedAtFrame > 0 && frame >= askedAtFrame ? latestMs : nowMs
}

/** A time before the history leads to its start, unless the history can be rebuilt. */
export function seekTo(atMs: number): void {
  const { recordedFromMs } = currentCluster()
  if (isRebuilding) return
  if (atMs < recordedFromMs && !isOpening() && hasEarlierPast()) return delayInputs(rebuild(atMs))
  wanted = latestMs = Math.max(atMs, recordedFromMs)
  if (askedAtFrame === 0 || currentCluster().frame < askedAtFrame) void follow()
}

function currentBase(): string | undefined {
  return rebuildableBase(snapshot(), currentCluster().recordedFromMs)?.state
}

async function rebuild(atMs: number): Promise<void> {
  const base = currentBase()
  isRebuilding = true
  wanted = undefined
  try {
    if (!(await (await import('./rebuild-past.ts')).rebuildPast(atMs))) divergedBase = base
  } finally {
    isRebuilding = false
  }
}

async function follow(): Promise<void> {
  try {
    while (wanted !== undefined) {
      const atMs: number = wanted
      wanted = undefined
      askedAtFrame = Math.max(1, currentCluster().frame)
      await seek(atMs)
    }
  } catch {
    wanted = undefined
  } finally {
    askedAtFrame = 0
  }
}
