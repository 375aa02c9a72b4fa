// Ex commands that copy, move and indent lines.
import { countColumn } from '@codemirror/state'
import type { EditorBuffer } from './editor-buffer.ts'
import { allLines, type Call, currentLine, type LineRange, linesOf, spliceLines } from './vim-command.ts'

export function copyLines(buffer: EditorBuffer, { argument, range = currentLine(buffer) }: Call): void {
  const after = destination(buffer, argument)
  if (after === undefined) return
  const lines = linesOf(buffer, range)
  spliceLines(buffer, after, 0, lines)
  buffer.goTo(after + lines.length)
}

export function moveLines(buffer: EditorBuffer, { argument, range = currentLine(buffer) }: Call): void {
  const after = destination(buffer, argument)
  if (after === undefined) return
  const [first, last] = [Math.max(range.first, 1), Math.max(range.last, 1)]
  if (after >= first && after < last) return buffer.report('E134: Cannot move a range of lines into itself', true)
  const moved = linesOf(buffer, range)
  const span = { first: Math.min(first, after + 1), last: Math.max(last, after) }
  const isUp = after < first
  rewrite(buffer, span, (lines) =>
    isUp ? [...moved, ...lines.slice(0, -moved.length)] : [...lines.slice(moved.length), ...moved],
  )
  buffer.goTo(isUp ? after + moved.length : after)
}

/** `:>` and `:<`, once more for each repeated sign. */
export function shiftLines(buffer: EditorBuffer, { name, argument, range = currentLine(buffer) }: Call): void {
  if (argument.replaceAll(name, '') !== '')
    return buffer.report(`":${name}${argument}" is not supported. Give a range.`, true)
  const { shiftwidth, tabstop } = buffer.options
  const step = (shiftwidth || tabstop) * (argument.length + 1) * (name === '>' ? 1 : -1)
  const shift = (indent: string): string => blanks(buffer, 0, Math.max(0, countColumn(indent, tabstop) + step))
  rewrite(buffer, range, (lines) => lines.map((line) => (line === '' ? line : line.replace(/^[ \t]*/, shift))))
  buffer.goTo(range.last)
}

/** Rewrites white space that has a tab, or with `!` any, for `expandtab` and an optional new `tabstop`. */
export function retab(buffer: EditorBuffer, { argument, isForced, range = allLines(buffer) }: Call): void {
  if (!/^\d?\d?$/.test(argument)) return buffer.report(`E475: Invalid argument: ${argument}`, true)
  const { tabstop } = buffer.options
  const { first } = currentLine(buffer)
  buffer.configure({ tabstop: Number(argument) || tabstop })
  rewrite(buffer, range, (lines) =>
    lines.map((line) =>
      line.replace(/[ \t]+/g, (run, at: number) =>
        run.includes('\t') || (isForced && run.length > 1)
          ? blanks(buffer, countColumn(line, tabstop, at), countColumn(line, tabstop, at + run.length))
          : run,
      ),
    ),
  )
  buffer.goTo(first)
}

/** The white space between two columns. */
function blanks({ options: { expandtab, tabstop } }: EditorBuffer, from: number, to: number): string {
  const tabs = expandtab ? 0 : Math.floor(to / tabstop) - Math.floor(from / tabstop)
  return '\t'.repeat(tabs) + ' '.repeat(tabs > 0 ? to % tabstop : to - from)
}

function rewrite(buffer: EditorBuffer, range: LineRange, change: (lines: string[]) => string[]): void {
  const lines = linesOf(buffer, range)
  spliceLines(buffer, Math.max(range.first - 1, 0), lines.length, change(lines))
}

/** Reports an address that is invalid or not supported. */
function destination(buffer: EditorBuffer, address: string): number | undefined {
  const match = /^(\d+|[.$])?(?:([-+])(\d*))?$/.exec(address)
  const [, base = '.', sign, step] = match ?? []
  const { last } = allLines(buffer)
  const start = base === '.' ? currentLine(buffer).first : base === '$' ? last : Number(base)
  const line = start + (sign ? Number(`${sign}${step || 1}`) : 0)
  if (match && address !== '' && line >= 0 && line <= last) return line
  buffer.report(
    match ? 'E16: Invalid range' : `The address "${address}" is not supported. Use N, ., $, +N or -N.`,
    true,
  )
  return undefined
}
