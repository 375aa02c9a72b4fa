// A shell that reads commands from standard input: `curl … | bash`, or a prompt behind ssh, sudo -i or kubectl exec -it.
import { type AwaitedInput, awaitedInputTopic, type PromptReport, promptTopic } from '../../well-known/prompt-report.ts'
import { reportFinishedJobs } from './execution/jobs.ts'
import { readLine, receiveSignal, runToEnd } from './execution/signals.ts'
import { decodePrompt } from './expansion/prompt.ts'
import { expandDocument } from './expansion/words.ts'
import { checkLength, Jump, ShellError } from './state/errors.ts'
import type { InputBuffer } from './state/input-buffer.ts'
import type { Shell } from './state/shell.ts'
import { isIncomplete } from './syntax/parser.ts'

const maxHistory = 1000
const longCommand = 20_000

/** Runs what the user typed. An error or Ctrl-C abandons it. Returns whether the user asked to leave the shell. */
export async function runTyped(shell: Shell, text: string): Promise<boolean> {
  if (text.trim() !== '') shell.history = [...shell.history.slice(1 - maxHistory), text.replace(/\n$/, '')]
  let hasExited = false
  await runToEnd(shell, async () => {
    try {
      const before = shell.status
      const status = await shell.interpreter.runSource(shell, text, { firstLine: shell.line + Number(!shell.isBash) })
      return /^\s*(#.*\s*)?$/.test(text) ? before : status
    } catch (error) {
      hasExited = error instanceof Jump && error.kind === 'exit'
      throw error
    }
  })
  shell.pendingSignals.length = 0
  reportFinishedJobs(shell)
  return hasExited
}

async function prompt(shell: Shell, name: 'PS1' | 'PS2', echo: string): Promise<void> {
  const { status } = shell
  const text = decodePrompt(shell, shell.variables.text(name) ?? '', (value) => value.replace(/[$`\\]/g, '\\$&'))
  await runToEnd(shell, async () => {
    const expanded = await expandDocument(shell, text)
    if (name === 'PS1' && echo === '')
      shell.host.trace.state({ prompt: expanded } satisfies AwaitedInput, awaitedInputTopic)
    shell.family.terminal?.write?.(expanded + echo, shell.process)
    return 0
  })
  shell.status = status
}

/** A complete command, or what is left at the end of input. Lines are read singly, so the rest stays for the command. */
async function readCommand(shell: Shell, input: InputBuffer): Promise<string | undefined> {
  let text = ''
  // Like readline, show a line that was typed ahead after its prompt.
  const isTypedAhead = input.isTerminal && input.text.includes('\n')
  do {
    const echo = isTypedAhead ? input.text.slice(0, input.text.indexOf('\n') + 1) : ''
    if (shell.isInteractive) await prompt(shell, text === '' ? 'PS1' : 'PS2', echo)
    const line = await readLine(shell, input)
    if (line === undefined) return text || undefined
    text += line
    checkLength(text.length)
    // Each line parses the command again, which a long one cannot afford: it takes all the input that has arrived.
    if (text.length > longCommand) text += input.take(input.text.lastIndexOf('\n') + 1)
  } while (isIncomplete(text, shell.parserOptions))
  return text
}

export async function runInput(shell: Shell): Promise<number> {
  const input = shell.files.get(0)?.input
  if (!input) return 0
  if (shell.isInteractive) return runPrompt(shell, input)
  for (let firstLine = 1; ; ) {
    const text = await readCommand(shell, input)
    if (text === undefined) return shell.status
    if (!/^\s*(#.*\s*)?$/.test(text))
      await shell.interpreter.runSource(shell, text, { firstLine, exitsOnSyntaxError: true })
    firstLine += text.split('\n').length - 1
  }
}

async function runPrompt(shell: Shell, input: InputBuffer): Promise<number> {
  const { terminal } = shell.family
  input.onDemand?.(true)
  input.onInterrupt(shell.process, () => {
    terminal?.write?.('^C\n', shell.process)
    input.reset()
    receiveSignal(shell, 'INT')
  })
  for (;;) {
    try {
      const text = await readCommand(shell, input)
      if (text === undefined || (await runTyped(shell, text))) break
      shell.host.trace.state({ command: text, code: shell.status } satisfies PromptReport, promptTopic)
    } catch (error) {
      if (!(error instanceof ShellError) && !(error instanceof Jump && error.kind === 'interrupt')) throw error
      shell.reportFailure(error)
      shell.status = error instanceof Jump ? error.status : 1
    }
  }
  if (shell.isBash) terminal?.write?.(shell.isLogin ? 'logout\n' : 'exit\n', shell.process)
  return shell.status
}
