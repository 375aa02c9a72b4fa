import type { Host } from '../simulation/host.ts'
import type { ContainerContext } from './behavior.ts'
import { startTimeMs } from './resume.ts'

const stepMs = 2000

/** Charges `baseBytes`, and `bytesPerMinute` more for as long as the program has run, until the OOM killer ends it. */
export function leakMemory(host: Host, context: ContainerContext, baseBytes: number, bytesPerMinute: number): void {
  if (bytesPerMinute === 0) return context.chargeMemory(baseBytes)
  const { clock } = host
  const startedAtMs = startTimeMs(host)
  const grow = (): void => {
    clock.after(stepMs, grow)
    context.chargeMemory(baseBytes + Math.round((bytesPerMinute * (clock.nowMs() - startedAtMs)) / 60_000))
  }
  grow()
}
