// What a command of etcdctl is: its names, its flags and what it does. Like spf13/cobra, as far as etcdctl uses it.
import type { Host } from '../../../simulation/host.ts'
import type { Client } from '../client/client.ts'
import type { Printer } from '../printers/printer.ts'
import type { Release } from '../release.ts'
import type { Flags } from './flag-set.ts'
import type { FlagSpec } from './flag-spec.ts'

export type Command = {
  /** `get [options] <key> [range_end]`: its first word is the name. */
  readonly use: string
  readonly short: string
  readonly long?: string
  readonly example?: string
  readonly flags?: readonly FlagSpec[]
  /** Flags that subcommands have too. */
  readonly persistentFlags?: readonly FlagSpec[]
  readonly commands?: readonly Command[]
  /** Flags that have to be given. */
  readonly required?: readonly string[]
  /** Whether `[flags]` is not added to the usage line. */
  readonly plainUsage?: boolean
  readonly run?: (context: Context) => Promise<number | undefined>
}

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

export function nameOf(command: Command): string {
  return command.use.split(' ', 1)[0] ?? ''
}
