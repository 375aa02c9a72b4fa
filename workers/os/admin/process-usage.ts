// The CPU time and memory of processes. Both are tracked per container, and attributed to its first process.
import type { Host, RunningProgram } from '../../simulation/host.ts'

export type Usage = { readonly cpuMs: number; readonly bytes: number }

/** A snapshot of the whole machine. Processes that are not in it have used nothing. */
export function processUsage({ kernel, clock }: Host): ReadonlyMap<RunningProgram | undefined, Usage> {
  const usage = new Map<RunningProgram, Usage>()
  const seen = new Set<unknown>()
  for (const process of kernel.machine.processes) {
    const { container } = process
    if (!container || seen.has(container)) continue
    seen.add(container)
    usage.set(process, { cpuMs: container.cpu?.usedMs(clock.nowMs()) ?? 0, bytes: container.memoryBytes ?? 0 })
  }
  return usage
}

/** `12:05`. */
export function minutesAndSeconds(ms: number): string {
  return `${Math.floor(ms / 60_000)}:${`${Math.floor(ms / 1000) % 60}`.padStart(2, '0')}`
}
