import type { Host } from '#workers/simulation/host.ts'
import { containerOf } from '../../admin/is-in-container.ts'

const bytesPerStep = 50 * 1024 ** 2
const stepMs = 100

/** Buffers an endless input until the OOM killer ends the process: at its container's limit, or when the machine is full. */
export async function exhaustMemory(host: Host): Promise<never> {
  const container = containerOf(host)
  const before = container?.memoryBytes ?? 0
  for (const signal of ['INT', 'TERM'])
    host.onSignal(signal, () => {
      container?.chargeMemory?.(before)
      host.exit(signal === 'INT' ? 130 : 143)
    })
  for (let bytes = bytesPerStep; bytes <= host.machine.memoryBytes; bytes += bytesPerStep) {
    await host.clock.sleep(stepMs)
    container?.chargeMemory?.(before + bytes)
  }
  host.processes.kill(host.pid, 'KILL')
  return host.exit(137)
}
