import type { Entry } from '../../lib/cobra/command-table.ts'
import type { Flags } from '../../lib/flags/pflag.ts'
import type { Host } from '../../simulation/host.ts'

export type Context = {
  readonly host: Host
  readonly args: readonly string[]
  readonly flags: Flags
  readonly out: (text: string) => void
  readonly err: (text: string) => void
}

export type Command = Entry<Context>
