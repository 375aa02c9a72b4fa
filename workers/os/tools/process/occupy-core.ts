import type { Host } from '#workers/simulation/host.ts'

/** Makes the container's CPU use one core, until a signal ends the process. */
export function occupyCore(host: Host): void {
  host.chargeCpu(1000)
  // PID 1 ignores these signals, and its container ends with it.
  if (host.pid === 1) return
  for (const signal of ['HUP', 'PIPE', 'TERM', 'INT'])
    host.onSignal(signal, () => {
      host.chargeCpu(0)
      host.onSignal(signal, undefined)
      host.processes.kill(host.pid, signal)
    })
}
