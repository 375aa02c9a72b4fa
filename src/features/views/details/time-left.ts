import { useCluster } from '#src/state/cluster/cluster-store.ts'
import { timeText } from '#src/state/time/time-text.ts'
import type { DetailsText } from './details-text.ts'

/** Whole seconds until a moment, counted down as time passes; 0 when it has come. */
export function useSecondsUntil(atMs: number): number {
  return useCluster(({ nowMs }) => Math.max(0, Math.ceil((atMs - nowMs) / 1000)))
}

/** `48 s`, `4:12`. */
export function lengthText(seconds: number, text: DetailsText): string {
  return seconds < 100 ? text.seconds(seconds) : timeText(seconds * 1000, 0)
}
