// What ctr's subcommands have in common.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { alignRows } from '../../apimachinery/tab-writer.ts'
import type { ParsedLine } from '../../lib/flags/pflag.ts'
import type { FlagLists } from '../../runtime-client/command-line.ts'
import { ClientError, type Connection } from '../../runtime-client/connection.ts'

export type Command = FlagLists & {
  readonly usage?: string
  /** Its flags end at the first argument, because a command line follows. */
  readonly takesCommand?: true
  run(connection: Connection, line: ParsedLine): Promise<unknown>
}

export type Commands = Readonly<Record<string, Command>>

export function print({ host }: Connection, ...lines: readonly string[]): void {
  for (const line of lines) host.stdio.stdout(`${line}\n`)
}

export function log({ host }: Connection, level: 'warning' | 'error', message: string, error?: string): void {
  const cause = error === undefined ? '' : ` error=${JSON.stringify(error)}`
  host.stdio.error(`time="${host.clock.timestamp()}" level=${level} msg=${JSON.stringify(message)}${cause}\n`)
}

/** With `--quiet`, only the first column. ctr pads the last column too. */
export function printTable(
  connection: Connection,
  { flags }: ParsedLine,
  header: string,
  rows: readonly (readonly string[])[],
  padding: number,
): void {
  if (flags.bool('quiet')) return print(connection, ...rows.map(([first = '']) => first))
  connection.host.stdio.stdout(alignRows([[...header.split(' '), ''], ...rows], { minWidth: padding, padding }))
}

export function required(value: string | undefined, message: string): string {
  if (!value) throw new ClientError(message)
  return value
}

/** Filters of the form `field==value` and `field~=text`; an item has to match one of them. */
export function matchesFilters(filters: readonly string[], fields: Readonly<Record<string, string>>): boolean {
  const matches = (filter: string): boolean => {
    const [, field = '', operator, value = ''] = /^(\w+)(==|!=|~=)"?([^,"]*)"?$/.exec(filter) ?? []
    if (!Object.hasOwn(fields, field))
      throw new ClientError(notSupported(`filter "${filter}"`, `Supported fields: ${Object.keys(fields).join(', ')}.`))
    return operator === '~=' ? (fields[field] ?? '').includes(value) : (fields[field] === value) === (operator === '==')
  }
  return filters.length === 0 || filters.some(matches)
}
