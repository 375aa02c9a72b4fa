import type { Host } from '../../simulation/host.ts'

/** Writes to containerd's own log, in logrus's text format. */
export function logLine({ stdio, clock }: Host, level: 'info' | 'error', message: string): void {
  stdio.stderr(`time="${clock.microTimestamp()}" level=${level} msg=${JSON.stringify(message)}\n`)
}
