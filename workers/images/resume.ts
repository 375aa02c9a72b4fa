// After a checkpoint every program starts again. These helpers let a model continue where it was.
import type { Host } from '../simulation/host.ts'

const minResumedWaitMs = 4500

/** Whether the program ran before the checkpoint that this run opened from. */
export function isResumed(host: Host): boolean {
  return host.resume<boolean>('resumed', () => undefined) === true
}

/** When the program first started. */
export function startTimeMs(host: Host): number {
  const startedAtMs: number = host.resume('started', () => startedAtMs) ?? host.clock.nowMs()
  return startedAtMs
}

/** A value that the program reads once, such as its configuration. A checkpoint keeps it, so `read` must return JSON data. */
export function readOnce<T>(host: Host, name: string, read: () => T): T {
  let value: T | undefined = host.resume<T>(name, () => value)
  value ??= read()
  return value
}

/**
 * Waits for the program's start-up time, or for what a checkpoint left of it. Only a wait in progress is saved, so a program
 * from an older checkpoint counts as started.
 */
export async function startUp(host: Host, durationMs: number): Promise<void> {
  const { clock } = host
  const readyAtMs: number =
    host.resume('start-up', () => (readyAtMs > clock.nowMs() ? readyAtMs : undefined)) ??
    clock.nowMs() + (isResumed(host) ? 0 : durationMs)
  await clock.sleep(Math.max(0, readyAtMs - clock.nowMs()))
}

/** Waits until a time of the run. After a checkpoint it outlasts the warm-up, in which output is dropped. */
export function sleepUntil(host: Host, atMs: number): Promise<void> {
  return host.clock.sleep(Math.max(isResumed(host) ? minResumedWaitMs : 0, atMs - host.clock.nowMs()))
}
