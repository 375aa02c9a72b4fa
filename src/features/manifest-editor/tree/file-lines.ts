// The commands behind the tree's buttons.
import { quotePath, shellQuote } from '#common/lesson/shell-quote.ts'
import { fileName } from '#src/state/files/file-buffer.ts'
import { parentOf } from './tree-rows.ts'

/** Undefined unless what was typed names something below the home directory. */
export function parseName(typed: string): string | undefined {
  const path = typed.trim().replace(/^~\//, '')
  return /^[/\\]|(^|[/\\])(\.\.[/\\]|\.{0,2}$)/.test(path) ? undefined : fileName(path)
}

export function mkdirLine(name: string): string {
  return `mkdir -p ${quotePath(name)}`
}

export function moveLine(from: string, to: string): string {
  const move = `mv -T --update=none-fail ${quotePath(from)} ${quotePath(to)}`
  return ['', parentOf(from)].includes(parentOf(to)) ? move : `${mkdirLine(parentOf(to))} && ${move}`
}

/** With `-f`, because nobody could answer a question about a read-only file. */
export function removeLine(name: string, isDirectory: boolean): string {
  return `rm ${isDirectory ? '-rf' : '-f'} ${quotePath(name)}`
}

/** Actions run in a shell of the laptop. */
export function onMachine(line: string, machine: string | undefined): string {
  return machine ? `ssh ${shellQuote(machine)} ${shellQuote(line)}` : line
}
