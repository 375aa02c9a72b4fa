import type { Flags } from '../../lib/flags/pflag.ts'
import type { Host } from '../../simulation/host.ts'
import type { ContainerContext } from '../behavior.ts'

export type Invocation = {
  readonly host: Host
  readonly context: ContainerContext
  readonly flags: Flags
  readonly args: readonly string[]
}

export type Subcommand = {
  /** In the notation of `flagTable`. */
  readonly flags?: string
  /** Returns the exit code. A server returns nothing, and runs until it is stopped. */
  run(invocation: Invocation): number | undefined | Promise<number | undefined>
}
