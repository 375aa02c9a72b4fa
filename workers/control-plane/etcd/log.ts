import type { Host } from '../../simulation/host.ts'

export const logLevels = ['debug', 'info', 'warn', 'error', 'panic', 'fatal'] as const

export type Log = (
  level: (typeof logLevels)[number],
  caller: string,
  msg: string,
  fields?: Readonly<Record<string, unknown>>,
) => void

/** JSON lines on standard error, like etcd's zap logger. */
export function createLog({ stdio, clock }: Host, minLevel = 'info'): Log {
  const levels: readonly string[] = logLevels
  return (level, caller, msg, fields) => {
    if (levels.indexOf(level) >= levels.indexOf(minLevel))
      stdio.error(`${JSON.stringify({ level, ts: clock.microTimestamp(), caller, msg, ...fields })}\n`)
  }
}
