// Command substitution and process substitution.
import { attempt, ErrnoError } from '../../fs/errno.ts'
import { createPipe, type OpenFile } from '../state/descriptors.ts'
import { checkLength, limits, ShellError } from '../state/errors.ts'
import { InputBuffer } from '../state/input-buffer.ts'
import type { Shell } from '../state/shell.ts'
import type { Command, List, Word } from '../syntax/ast.ts'
import { fork, waitForChildren, withDescriptor } from './processes.ts'
import { handleSignals, waitInterruptibly } from './signals.ts'

const cat: Word = { raw: 'cat', parts: [{ type: 'text', text: 'cat', quoted: false }] }

function firstCommand(body: List | string): Command | undefined {
  return typeof body === 'string' || body.length > 1 ? undefined : body[0]?.pipelines[0]?.commands[0]
}

function runBody(subshell: Shell, body: List | string): Promise<number> {
  const { interpreter } = subshell
  if (typeof body === 'string') return interpreter.runSource(subshell, body, { firstLine: subshell.line, isLast: true })
  const only = firstCommand(body)
  const readsFile = subshell.isBash && only?.type === 'simple' && only.words.length + only.assignments.length === 0
  if (readsFile && only.redirects[0]?.operator === '<')
    return interpreter.runCommand(subshell, { ...only, words: [cat] }, true)
  return interpreter.runList(subshell, body, true)
}

async function capture(shell: Shell, body: List | string): Promise<{ text: string; status: number }> {
  let text = ''
  let isClosed = false
  const output: OpenFile = {
    write(piece, writer) {
      if (text.length > limits.characters) writer.signal('PIPE')
      else text += piece
    },
    close() {
      isClosed = true
      shell.wakeup.notify()
    },
  }
  const child = fork(shell, { files: withDescriptor(shell, 1, output), command: firstCommand(body) }, (subshell) => {
    subshell.substitutionDepth++
    if (!subshell.options.has('inherit_errexit') && !subshell.options.has('posix')) subshell.options.delete('errexit')
    return runBody(subshell, body)
  })
  const [status = 0] = await waitForChildren(shell, [child])
  // A background process may still hold the output.
  do await handleSignals(shell)
  while (!(await waitInterruptibly(shell, () => isClosed)))
  checkLength(text.length)
  return { text, status }
}

/** `body` is a string for backquotes. */
export async function substituteCommand(shell: Shell, body: List | string): Promise<string> {
  const { text, status } = await capture(shell, body)
  shell.substitutionStatus = status
  if (shell.isBash) shell.status = status
  if (shell.isBash && text.includes('\0')) shell.report('warning: command substitution: ignored null byte in input')
  let end = text.length
  while (text[end - 1] === '\n') end--
  return text.slice(0, end).replaceAll('\0', '')
}

/** A process substitution as the target of a redirection: a pipe to a process that runs meanwhile. */
export function openProcess(shell: Shell, direction: '<' | '>', body: List): OpenFile {
  const { reader, writer } = createPipe()
  const files = direction === '<' ? withDescriptor(shell, 1, writer) : withDescriptor(shell, 0, reader)
  fork(shell, { files, command: firstCommand(body), isBackground: direction === '>' }, (subshell) =>
    runBody(subshell, body),
  )
  return direction === '<' ? reader : writer
}

/**
 * A process substitution as an argument. Programs read whole files, so a regular file stands in for the pipe: `<(…)`
 * runs before the command, and `>(…)` after it.
 */
export async function substituteProcess(shell: Shell, direction: '<' | '>', body: List): Promise<string> {
  const { fs } = shell
  const text = direction === '<' ? (await capture(shell, body)).text : ''
  let number = 63
  while (fs.access(`/dev/fd/${number}`)) number = number === 10 ? 64 : number < 64 ? number - 1 : number + 1
  const path = `/dev/fd/${number}`
  const error = attempt(() => fs.writeFile(path, text, { mode: 0o600 }))
  if (error instanceof ErrnoError) throw new ShellError(`cannot make pipe for process substitution: ${error.message}`)
  shell.cleanups.push(() => {
    const input = InputBuffer.of(fs.tryRead(path) ?? '')
    attempt(() => fs.unlink(path))
    if (direction === '<') return undefined
    return waitForChildren(shell, [
      fork(shell, { files: withDescriptor(shell, 0, { input }) }, (subshell) => runBody(subshell, body)),
    ])
  })
  return path
}
