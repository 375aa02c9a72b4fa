// Commands and their output as plain text, for a stage on which the terminal is hidden.
import type { TerminalOutput } from '#workers/contract/terminal.ts'
import { type Essentials, essentialLines } from './essential-lines.ts'

export type LoggedCommand = {
  readonly terminal: number
  readonly line: string
  /** That of a database client. */
  readonly prompt?: string | undefined
  readonly output: string
  readonly isDone: boolean
  /** The virtual time of its end. */
  readonly endMs?: number | undefined
}
export type LogRow = { readonly type: 'command' | 'output' | 'gap'; readonly text: string; readonly prompt?: string }

const maxCommands = 60
const maxOutputLength = 6000
const [escapeCode, bell] = ['\x1b', '\x07']
const escapeSequence = new RegExp(`${escapeCode}\\][^${bell}]*${bell}|${escapeCode}\\[[\\d;?]*[A-Za-z]|\r`, 'g')

/** kubectl exec prints it after the error that says why. */
const exitNotice = /^command terminated with exit code \d+$/
/** redis-cli and the MySQL clients print it before their answer. */
const passwordNotice = /^(Warning:|\w+: \[Warning\]) Using a password .*on the command line interface/
const pause = /^sleep [\d.]+$/
const applyNotice = /^\S+\/\S+ (created|configured)$/

export function logOutput(
  log: readonly LoggedCommand[],
  { terminal = 0, text, event, atMs }: TerminalOutput,
): readonly LoggedCommand[] {
  const index = log.findLastIndex((command) => command.terminal === terminal)
  const last = log[index]
  const line =
    event?.type === 'exec'
      ? event.line
      : event?.type === 'stdin' && last?.isDone !== false && !event.isHidden && !event.isUnprompted && event.text
  if (line) return [...log, { terminal, line: line.trimEnd(), output: '', isDone: false }].slice(-maxCommands)
  if (!last || event?.type === 'stdin') return log
  if (event?.type === 'prompt') {
    const { length } = event.text.replace(escapeSequence, '')
    return log.with(index, { ...last, output: last.output.slice(0, last.output.length - length), isDone: true })
  }
  if (event) return log.with(index, { ...last, isDone: true, endMs: atMs })
  const output = (last.output + text.replace(escapeSequence, '')).slice(-maxOutputLength)
  return log.with(index, { ...last, output })
}

/** One of `count` equal parts, counted from 0. */
export function logPart(log: readonly LoggedCommand[], part: number, count: number): readonly LoggedCommand[] {
  return log.slice(Math.ceil((log.length * part) / count), Math.ceil((log.length * (part + 1)) / count))
}

/**
 * At most `maxRows` rows. The latest commands share them, and a long output keeps its first line, often a header, and its end.
 * The lines that have the most of `terms` take precedence over the end. Without such a line, a query keeps its first rows,
 * and an object its fields that matter.
 */
export function logRows(log: readonly LoggedCommand[], maxRows: number, terms: readonly string[] = []): LogRow[] {
  let commands = log.slice(-maxRows).map(({ line, prompt, output }) => ({
    line: prompt ? line.replace(/\s*\n\s*/g, ' ') : line.replace(/\n[\s\S]*/, ' …'),
    prompt,
    lines: output
      .replace(/^(> )+/, '')
      .split('\n')
      .filter((text) => text.trim() !== ''),
    rows: 0,
  }))
  const isCrowded = (): boolean => commands.reduce((sum, { lines }) => sum + 1 + lines.length, 0) > maxRows
  if (isCrowded())
    for (const { lines } of commands) if (lines.length > 1 && exitNotice.test(lines.at(-1) ?? '')) lines.pop()
  if (isCrowded())
    for (const command of commands) {
      const answer = command.lines.filter((text) => !passwordNotice.test(text))
      if (answer.length > 0) command.lines = answer
    }
  // A pause says less than any line that it would displace.
  if (isCrowded()) commands = commands.filter(({ line }, at, all) => at === all.length - 1 || !pause.test(line))
  // The first commands often only prepare what a later one prints.
  while (isCrowded() && commands.length > 1 && commands[0]?.lines.every((text) => applyNotice.test(text)))
    commands.shift()
  while (isCrowded() && commands.length > Math.ceil(maxRows / 2)) commands.shift()
  for (let free = maxRows - commands.length; free > 0; free--) {
    const waiting = commands.filter(({ lines, rows }) => rows < lines.length)
    const next = waiting.findLast(({ rows }) => waiting.every((other) => other.rows >= rows))
    if (next) next.rows++
  }
  const output = (text: string): LogRow => ({ type: 'output', text })
  return commands.flatMap(({ line, prompt, lines, rows }): LogRow[] => {
    const command: LogRow = { type: 'command', text: line, ...(prompt && { prompt }) }
    const isQuoted = terms.some((term) => lines.some((text) => text.includes(term)))
    const essentials = rows > 0 && rows < lines.length && !isQuoted ? essentialLines(lines) : undefined
    if (essentials) return [command, ...firstLines(essentials, rows).map(output)]
    const hasHeader = rows < lines.length && rows >= 3
    const count = hasHeader ? rows - 2 : rows
    const scores = lines.map((text, at) =>
      hasHeader && at === 0 ? 0 : terms.filter((term) => text.includes(term)).length,
    )
    const totals = scores.map((_, at) => scores.slice(at, at + count).reduce((sum, score) => sum + score, 0))
    const from = Math.min(lines.length - count, totals.lastIndexOf(Math.max(...totals)))
    const kept = lines.slice(from, from + count)
    const header = hasHeader ? [output(lines[0] ?? '')] : []
    if (hasHeader && from > 1) header.push({ type: 'gap', text: '…' })
    // Without a row for a gap, the kept lines would look like the whole output.
    if (count > 0 && from > 0 && !hasHeader) kept[0] = `… ${kept[0]}`
    if (count > 0 && from + count < lines.length) kept[count - 1] += ' …'
    return [command, ...header, ...kept.map(output)]
  })
}

function firstLines({ lines, start, hasGaps }: Essentials, count: number): string[] {
  const from = Math.max(0, Math.min(start, lines.length - count))
  const kept = lines.slice(from, from + count)
  return hasGaps || kept.length < lines.length ? kept.with(-1, `${kept.at(-1)} …`) : kept
}

/** Like {@link logRows}, with fewer rows if they would take more than `height` lines when wrapped at `columns`. */
export function fittedRows(
  log: readonly LoggedCommand[],
  maxRows: number,
  height: number,
  columns: number,
  terms: readonly string[] = [],
): LogRow[] {
  const rows = logRows(log, maxRows, terms)
  const lines = rows.reduce((sum, { text }) => sum + Math.ceil(text.length / columns), 0)
  return lines <= height || maxRows <= 2 ? rows : fittedRows(log, maxRows - 1, height, columns, terms)
}
