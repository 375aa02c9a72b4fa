// How a run of kubectl or Helm has ended. It is reported as trace state under the topic `exit`.
import type { Host } from '../simulation/host.ts'

export type ClientReport = {
  /** The program's name and its arguments. */
  readonly words: readonly string[]
  readonly code: number
  /** The first error that it printed, or ''. */
  readonly error: string
  /** State records have no cause of their own. */
  readonly cause: number
}

/** A client that runs in a pod is not the user's command, and reports nothing. */
export function reportExit(host: Host, program: string, code: number, error = ''): number {
  if (host.address === host.machine.address)
    host.trace.state({ words: [program, ...host.args], code, error, cause: host.cause } satisfies ClientReport, 'exit')
  return code
}
