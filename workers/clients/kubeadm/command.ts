import type { CommandTable } from '../../lib/cobra/command-table.ts'
import type { Flags } from '../../lib/flags/pflag.ts'
import type { Host } from '../../simulation/host.ts'

export type Invocation = { readonly host: Host; readonly flags: Flags; readonly args: readonly string[] }

export type Commands = CommandTable<Invocation>
