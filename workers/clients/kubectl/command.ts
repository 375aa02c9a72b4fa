// What a command of kubectl is: a name, its flags, and what it does. One file a command, one line in `commands.ts`.

import type { Flags, FlagTable } from '../../lib/flags/pflag.ts'
import type { Host } from '../../simulation/host.ts'
import type { Client } from './client.ts'
import type { CommandError } from './errors.ts'

export type Command = {
  readonly name: string
  readonly aliases?: readonly string[]
  /** What it does, in a few words, for the help. */
  readonly short: string
  /** What follows the command's path in its usage line. */
  readonly usage?: string
  readonly flags?: FlagTable
  /** Alpha flags, each with the environment variable that must be `true` for it to exist. */
  readonly gatedFlags?: Readonly<Record<string, string>>
  readonly subcommands?: readonly Command[]
  /** What a command that only has subcommands does without one: its help on standard error (1), or on output (1 or 0). */
  readonly bare?: 'error' | 'output' | 'help'
  readonly hidden?: boolean
  /** Words that people type when they mean this command. */
  readonly suggestFor?: readonly string[]
  /** What wrong flags are told as, where that is not as everywhere. */
  flagError?(path: string, message: string): CommandError
  run?(context: Context): Promise<void>
}

/** What a command gets: its words, where to write, and the way to the server. */
export type Context = {
  readonly host: Host
  /** `kubectl create deployment`. */
  readonly path: string
  readonly args: readonly string[]
  readonly flags: Flags
  /** How many of `args` came before `--`; -1 without one. */
  readonly dashAt: number
  out(text: string): void
  /** The path of the built-in command that takes these words, so that no plugin can. */
  builtInFor(words: readonly string[]): string | undefined
  /** What `-h` prints, without the examples. */
  help(): string
  err(text: string): void
  /** Builds the kustomization of `-k`, which is read as the file {@link kustomizedFile}. */
  kustomized(): Promise<string>
  /** Makes Go templates; there when `-o` asks for one. */
  readonly goTemplate?: (
    source: string,
    strict: boolean,
  ) => (value: unknown, ordered: boolean, out: (text: string) => void) => string
  /** The texts read for `-f`, by name. They are searched for typing mistakes if the command fails. */
  readonly manifests: Map<string, string>
  /** A file that the user named, `/dev/stdin` included. Undefined if there is none; fails if it may not be read. */
  readFile(path: string): string | undefined
  /** All of standard input; asked for once. */
  readInput(): Promise<string>
  /** The client of the current context; made when first asked for, since not every command needs a server. */
  client(): Client
}

/** The name that manifests of `-k` have among the files of `-f`. */
export const kustomizedFile = 'kustomization:'
