// Reports that a checkpoint has reset a program, or that it is stopped because it stalled the worker.
import type { Timer } from '../simulation/agenda.ts'
import type { Host } from '../simulation/host.ts'
import { ClusterUsage } from './cluster-usage.ts'

/** A restored container's output is dropped for its first three seconds. */
const resetNoticeDelayMs = 3100

export const stalledMessage = 'This program stalled the cluster and was stopped. Fix it, then deploy or run it again.'

/** Records it for the page's notice, once for all replicas and restarts. */
export function reportInterruption(host: Host, id: string, interruption: 'reset' | 'stopped'): void {
  const { interruptions } = ClusterUsage.of(host)
  if (interruptions.has(`${interruption} ${id}`)) return
  interruptions.add(`${interruption} ${id}`)
  const feature = ['node', ...host.args].join(' ').replace(/^(.{60}).+/s, '$1…')
  host.trace.decision('program-interrupted', undefined, { subject: host.hostname, feature, interruption })
}

/** Returns a function to call when the program ends, because a stand-in may continue in its process. */
export function watchForReset(host: Host, id: string): () => void {
  let isRunning: true | undefined = true
  let notice: Timer | undefined
  if (host.resume('program', () => isRunning))
    notice = host.clock.after(resetNoticeDelayMs, () => {
      host.stdio.stderr(
        'Warning: The run opened from a checkpoint, so this program started again and its variables were reset\n',
      )
      reportInterruption(host, id, 'reset')
    })
  return () => {
    isRunning = undefined
    notice?.cancel()
  }
}
