// Reads a run's terminals as a list of commands, each with what the terminal showed for it.
import type { RecordedInput } from '#workers/contract/recording.ts'
import type { TerminalOutput, TimedText } from '#workers/contract/terminal.ts'
import { publicLine } from '../../recording/secrets.ts'

export type RunCommand = {
  /** Of the input that began it. */
  readonly index: number
  line: string
  /** Set if it was typed in a database client. */
  readonly prompt?: string
  readonly output: TimedText[]
  /** Undefined while it runs. */
  endMs?: number
  /** Undefined if its program reports none, as a database client does. */
  result?: number | undefined
  /** The text that vi or nano opened, and the latest that it saved. */
  edit?: { readonly before: string; after?: string }
}

/** `lines` are the laptop shell's, running or queued. `current` gets the output, and may have been typed at a program's `prompt`. */
type Terminal = { readonly lines: RunCommand[]; current?: RunCommand | undefined; prompt?: string | undefined }

const [escapeCode, bell] = ['\x1b', '\x07']
const shellMessage = new RegExp(`${escapeCode}\\]777;(\\w+);(?:[0-9a-f]+;)?([^${bell}]*)${bell}`, 'g')
const interrupted = 130
const programPrompt = /[\w\])=][>#$] $/
/** As of psql, mysql, mariadb, redis-cli and mongosh. */
const clientPrompt = /^(\w+=[*!]?[#>]|\w[\w.:[\]() -]*>) $/m
const continuationPrompt = /^\s*(-?>|\w*-[#>]|\.\.\.) $/

/** `outputs` are all that the inputs from `firstIndex` on have printed. */
export function runCommands(
  inputs: readonly RecordedInput[],
  firstIndex: number,
  outputs: readonly TerminalOutput[],
): RunCommand[] {
  const typed = [...inputs.entries()].slice(firstIndex).filter(([, { type }]) => type === 'exec' || type === 'stdin')
  const commands: RunCommand[] = []
  const terminals = new Map<number, Terminal>()
  for (const { terminal: id = 0, atMs = 0, text, event } of outputs) {
    const terminal = terminals.get(id) ?? { lines: [] }
    terminals.set(id, terminal)
    const { lines, current, prompt } = terminal
    if (!event) print(current, atMs, text)
    else if (event.type === 'prompt') endAtPrompt(terminal, atMs, event.text)
    else if (event.type === 'exit') {
      // The page's terminal prints this itself.
      if (event.code === interrupted && !current?.output.at(-1)?.text.endsWith('^C\n')) print(current, atMs, '^C\n')
      for (const ended of [current, lines.shift()]) if (ended) ended.endMs ??= atMs
      Object.assign(terminal, { current: lines[0] ?? current, prompt: undefined })
    } else if (event.type !== 'close') {
      const [index, input] = typed.shift() ?? []
      if (index === undefined || !input) continue
      // An earlier release's input has no mark of its own.
      const line = event.type === 'stdin' && event.isUnprompted ? '' : publicLine(input).replace(/\n$/, '')
      const [client] = (event.type === 'stdin' && clientPrompt.exec(prompt ?? current?.output.at(-1)?.text ?? '')) || []
      const command: RunCommand = { index, line, output: [], result: input.result, ...(client && { prompt: client }) }
      terminal.prompt = undefined
      if (event.type === 'exec') {
        commands.push(command)
        if (lines.push(command) === 1) terminal.current = command
      } else if (
        current &&
        continuationPrompt.test(prompt ?? current.output.at(-1)?.text ?? '') &&
        current !== lines[0]
      ) {
        if (prompt === undefined) current.output.pop()
        delete current.endMs
        Object.assign(current, { line: `${current.line}\n${line}`, result: input.result })
      } else if (prompt !== undefined || input.result !== undefined) commands.push((terminal.current = command))
      else if (current?.edit && /^\{"\w+":.*\}$/.test(line)) save(current.edit, line)
      else if (current && line !== '' && programPrompt.test(current.output.at(-1)?.text ?? '')) {
        // An attached program reports neither its prompts nor its results.
        current.endMs ??= atMs
        commands.push((terminal.current = command))
      } else if (line !== '\x04') current?.output.push({ atMs, text: `${line}\n` })
    }
  }
  return commands
}

function print(command: RunCommand | undefined, atMs: number, text: string): void {
  if (!command) return
  const plain = text.replace(shellMessage, (_, type: string, json: string) => {
    const { text: before } = type === 'edit' ? fieldsOf(json) : {}
    if (typeof before === 'string') command.edit ??= { before }
    return ''
  })
  if (plain !== '') command.output.push({ atMs, text: plain })
}

/** A command that opens a shell has succeeded, whatever that shell ends with. */
function endAtPrompt(terminal: Terminal, atMs: number, prompt: string): void {
  const { current, lines } = terminal
  terminal.prompt = prompt
  if (!current || current.endMs !== undefined) return
  current.endMs = atMs
  if (current === lines[0]) current.result = 0
  // Only the prompt of the first command shows where the user now is.
  const last = current === lines[0] ? undefined : current.output.pop()
  const text = last?.text.endsWith(prompt) ? last.text.slice(0, -prompt.length) : last?.text
  if (last && text) current.output.push({ ...last, text })
}

function save(edit: NonNullable<RunCommand['edit']>, message: string): void {
  const { save: text } = fieldsOf(message)
  if (typeof text === 'string') edit.after = text
}

function fieldsOf(json: string): { readonly text?: unknown; readonly save?: unknown } {
  try {
    return JSON.parse(json) ?? {}
  } catch {
    return {}
  }
}
