// Ex commands that run a shell command or read a file, on the machine that runs the editor.
import type { Job } from '../edited-file.ts'
import type { EditorBuffer } from './editor-buffer.ts'
import { type Call, currentLine, linesOf, spliceLines, textOf } from './vim-command.ts'

/** Only the end of a longer output is shown. */
const maxShownLength = 100_000

/** `:!cmd`, and the filter `:%!cmd`. */
export async function runOrFilter(buffer: EditorBuffer, { argument, isForced, range }: Call): Promise<void> {
  if (isForced || argument === '') return buffer.report('Repeating a command is not supported. Use :!COMMAND.', true)
  if (!range) return showCommand(buffer, argument, '')
  const lines = linesOf(buffer, range)
  const output = await capture(buffer, argument, shellJob(buffer, argument, textOf(lines)))
  if (!output) return
  spliceLines(buffer, Math.max(range.first - 1, 0), lines.length, output)
  buffer.goTo(range.first)
}

/** `:r FILE` and `:r !cmd`. */
export async function read(
  buffer: EditorBuffer,
  { argument, isForced, range = currentLine(buffer) }: Call,
): Promise<void> {
  const isCommand = isForced || argument.startsWith('!')
  const name = argument.replace(/^!/, '') || buffer.file.path
  const lines = await capture(buffer, name, isCommand ? shellJob(buffer, name, '') : { read: name })
  if (!lines) return
  spliceLines(buffer, range.last, 0, lines)
  buffer.goTo(range.last + (isCommand ? lines.length : 1))
}

/** The output stays until the user dismisses it. */
export async function showCommand(buffer: EditorBuffer, line: string, input: string): Promise<void> {
  await start(buffer, line, shellJob(buffer, line, input))
}

/** Undefined if the job fails. Unlike Vim, which would put the error into the text, this shows it. */
async function capture(buffer: EditorBuffer, line: string, job: Job): Promise<string[] | undefined> {
  const { text, code } = await start(buffer, line, job)
  if (code === 0 || 'read' in job) buffer.showOutput(undefined)
  if (code === 0) return text === '' ? [] : text.replace(/\n$/, '').split('\n')
  if ('read' in job) buffer.report(`E484: Can't open file ${line}: ${text}`, true)
  return undefined
}

async function start(buffer: EditorBuffer, line: string, job: Job): Promise<{ text: string; code: number }> {
  let text = ''
  const show = (code?: number): void =>
    buffer.showOutput({ line, text: text.slice(-maxShownLength), ...(code !== undefined && { code }) })
  buffer.report('')
  show()
  const code = await buffer.file.start(job, (piece) => {
    text += piece
    show()
  })
  show(code)
  return { text, code }
}

/** `%` is the file's name, and `\%` a percent sign. */
function shellJob({ file }: EditorBuffer, line: string, input: string): Job {
  return { run: line.replace(/\\?%/g, (sign) => (sign === '%' ? file.path : '%')), input }
}
