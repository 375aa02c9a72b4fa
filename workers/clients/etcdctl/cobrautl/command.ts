// The commands of etcdctl and etcdutl, and the context that they run in.

import type { Command as CobraCommand } from '#workers/lib/cobra/command.ts'
import type { Flags } from '#workers/lib/cobra/flag-set.ts'
import type { Host } from '#workers/simulation/host.ts'
import type { Client } from '../client/client.ts'
import type { Printer } from '../printers/printer.ts'
import type { Release } from '../release.ts'

export type Command = CobraCommand<Context>

/** What a command that runs is given. */
export type Context = {
  readonly host: Host
  readonly release: Release
  readonly root: Command
  readonly args: readonly string[]
  /** All words of the line after the program's name. */
  readonly words: readonly string[]
  readonly flags: Flags
  readonly out: (text: string) => void
  readonly err: (text: string) => void
  /** The printer that --write-out names. */
  readonly printer: () => Printer
  /** Takes flags from the environment, and connects; `endpoints` in place of --endpoints. */
  readonly client: (endpoints?: readonly string[]) => Promise<Client>
  /** The rest of standard input. */
  readonly readInput: () => Promise<string>
  /** The next line of standard input with its line break; undefined at the end. */
  readonly readLine: () => Promise<string | undefined>
}
