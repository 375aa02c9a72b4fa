// How the latest typed lines ended. A recording has only their exit codes, and a replay fills this log again.
import type { TerminalId, TerminalOutput } from '../contract/terminal.ts'

type LoggedLine = {
  readonly atMs: number
  readonly terminal: TerminalId
  readonly text: string
  /** The end of both streams. */
  output: string
  /** Set when the next prompt appears. */
  directory?: string
}

const maxLines = 200
const maxOutputLength = 1000

export class CommandLog {
  readonly #lines: LoggedLine[] = []

  add({ text, event, terminal = 0 }: TerminalOutput, atMs: number): void {
    if (event?.type === 'exec' || (event?.type === 'stdin' && !event.isHidden && !event.isUnprompted))
      this.#lines.push({ atMs, terminal, text: event.type === 'exec' ? event.line : event.text, output: '' })
    if (this.#lines.length > maxLines) this.#lines.shift()
    const line = this.#lines.findLast((one) => one.terminal === terminal)
    if (!line || line.directory !== undefined) return
    line.output = (line.output + text).slice(-maxOutputLength)
    if (event?.type === 'exit') line.directory = event.directory ?? '~'
    if (event?.type === 'prompt') line.directory = /:(\S+)[$#] $/.exec(event.text)?.[1] ?? '~'
  }

  find(text: string, atMs: number): Readonly<LoggedLine> | undefined {
    return this.#lines.find((line) => line.atMs >= atMs && line.text === text)
  }
}
