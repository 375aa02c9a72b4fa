import type { Host } from '../simulation/host.ts'

/** Writes a line to standard error in logrus's text format, which containerd and Docker use. */
export function logLine({ stdio, clock }: Host, level: 'info' | 'warning' | 'error' | 'fatal', message: string): void {
  stdio.error(`time="${clock.microTimestamp()}" level=${level} msg=${JSON.stringify(message)}\n`)
}
