import type { Flags, FlagTable } from '../../lib/flags/pflag.ts'
import type { Host } from '../../simulation/host.ts'

export type Context = {
  readonly host: Host
  readonly args: readonly string[]
  readonly flags: Flags
  readonly out: (text: string) => void
  readonly err: (text: string) => void
}

export type Command = {
  /** The name, then aliases, separated by spaces. */
  readonly names: string
  readonly short: string
  readonly usage?: string
  /** The smallest and largest number of arguments. Default: none. */
  readonly argCount?: readonly [min: number, max: number]
  readonly flags?: FlagTable
  readonly subcommands?: readonly Command[]
  readonly run?: (context: Context) => void | Promise<void>
}

export const many = Number.POSITIVE_INFINITY
