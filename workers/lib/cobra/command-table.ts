// A compact way to declare a tree of commands.
import { flagTable } from '../flags/flag-table.ts'
import type { FlagTable } from '../flags/pflag.ts'
import type { Command } from './command.ts'
import type { FlagSpec } from './flag-spec.ts'

/** Flags in a string have the notation of `flagTable`. Without `argCount`, the command takes no arguments. */
export type Entry<C> = Pick<Command<C>, 'short' | 'long' | 'argCount' | 'interspersed' | 'run'> & {
  /** The operands: `IMAGE [COMMAND]`. */
  readonly usage?: string
  readonly flags?: string | FlagTable
  readonly persistentFlags?: string | FlagTable
  /** Upstream flags that are rejected unless set to their default. */
  readonly unsupported?: string
  readonly commands?: CommandTable<C>
}

/** A key is a name with its aliases, `ls|list`, or the path of a subcommand, `token create`. */
export type CommandTable<C> = Readonly<Record<string, Entry<C>>>

/** `adapt` changes each entry first, for programs that share a table. */
export function fromTable<C>(names: string, declared: Entry<C>, adapt = (entry: Entry<C>) => entry): Command<C> {
  const { usage = '', flags, persistentFlags, unsupported = '', commands, ...rest } = adapt(declared)
  const [name, ...aliases] = names.split('|')
  return {
    argCount: [0, 0],
    ...rest,
    use: `${name} ${usage}`.trim(),
    aliases,
    flags: [...flagSpecs(flags), ...flagSpecs(flagTable(unsupported, { unsupported: true }))],
    persistentFlags: flagSpecs(persistentFlags),
    ...(commands && { commands: Object.entries(nest(commands)).map(([key, entry]) => fromTable(key, entry, adapt)) }),
  }
}

function flagSpecs(flags: string | FlagTable = ''): FlagSpec[] {
  return Object.entries(typeof flags === 'string' ? flagTable(flags) : flags).map(([name, spec]) => ({
    value: '',
    ...spec,
    name,
    usage: spec.unsupported ? '(not supported)' : '',
  }))
}

/** Moves each entry with a path below the first word of that path. */
function nest<C>(table: CommandTable<C>): CommandTable<C> {
  const nested: Record<string, Entry<C>> = {}
  for (const [key, entry] of Object.entries(table)) {
    const [first = '', ...below] = key.split(' ')
    const commands = { ...nested[first]?.commands, [below.join(' ')]: entry }
    nested[first] = { ...nested[first], ...(below.length > 0 ? { commands } : entry) }
  }
  return nested
}
