// xargs: runs a command with arguments from its input.
import type { Commands } from '../../admin/command.ts'
import { ErrnoError } from '../../fs/errno.ts'
import { type Context, tool } from '../context.ts'
import { unescapeText } from '../format/printf.ts'
import { startChild, startFailure } from './child.ts'

/** With `isWhole`, blanks inside the line do not separate words. */
function splitWords(io: Context, line: string, isWhole: boolean): string[] {
  const words: string[] = []
  let word: string | undefined
  for (const [token] of line.trimStart().matchAll(/"[^"]*"|'[^']*'|\\.|[^"'\\ \t]+|./gs)) {
    if (token === '"' || token === "'")
      throw io.failure(
        `unmatched ${token === '"' ? 'double' : 'single'} quote; by default quotes are special to xargs unless you use the -0 option`,
      )
    if (!isWhole && (token === ' ' || token === '\t')) {
      if (word !== undefined) words.push(word)
      word = undefined
    } else word = (word ?? '') + (/^["']/.test(token) ? token.slice(1, -1) : token.replace(/^\\/, ''))
  }
  return word === undefined ? words : [...words, word]
}

const xargs = tool(
  {
    usage: '[COMMAND [ARG]...]',
    flags:
      '0|null a|arg-file= d|delimiter= I= i|replace=? L|max-lines= n|max-args= P|max-procs= r|no-run-if-empty t|verbose',
    harmless: 'x|exit',
    stopAtOperand: true,
  },
  async (io) => {
    const { options } = io
    const command = io.operands.length > 0 ? io.operands : ['echo']
    const placeholder = options.get('I') ?? (options.has('i') ? options.get('i') || '{}' : undefined)
    const delimiter = options.has('0') ? '\0' : options.has('d') ? unescapeText(options.get('d') ?? '') : undefined
    const [maxWords, maxLines] = [io.count('n', Infinity), io.count('L', Infinity)]
    const parallel = io.count('P', 1) || Infinity
    if (maxWords < 1 || maxLines < 1)
      throw io.usageFailure(`value 0 for -${maxWords < 1 ? 'n' : 'L'} option should be >= 1`)
    if (delimiter === '') throw io.failure('invalid input delimiter specification')
    const finished = io.host.signal()
    const codes: number[] = []
    let started = 0
    const waitUntilFewerThan = async (limit: number): Promise<void> => {
      while (started - codes.length >= limit) await finished.wait()
      if (codes.at(-1) === 255) throw io.failure(`${command[0]}: exited with status 255; aborting`, 124)
    }
    const run = async (words: readonly string[]): Promise<void> => {
      const argv =
        placeholder === undefined
          ? [...command, ...words]
          : command.map((word) => word.split(placeholder).join(words[0]))
      if (options.has('t'))
        io.err(`${argv.map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word}'`)).join(' ')}\n`)
      const child = startChild(io, argv)
      if (child instanceof ErrnoError) throw startFailure(io, argv[0] ?? '', child)
      started++
      child.process.onExit(({ code }) => {
        codes.push(code)
        finished.notify()
      })
      await waitUntilFewerThan(parallel)
    }
    let [batch, lines]: [string[], number] = [[], 0]
    const accept = async (record: string): Promise<void> => {
      const words = delimiter === undefined ? splitWords(io, record, placeholder !== undefined) : [record]
      for (const word of words) {
        batch.push(word)
        if (batch.length >= maxWords || placeholder !== undefined) await run(batch.splice(0))
      }
      if (words.length > 0 && ++lines % maxLines === 0 && batch.length > 0) await run(batch.splice(0))
    }
    const file = options.get('a')
    let rest = ''
    let text = file === undefined ? await io.stdin.read() : await io.mustRead(file, `Cannot open input file '${file}'`)
    while (text !== undefined) {
      const records = (rest + text).split(delimiter ?? '\n')
      rest = records.pop() ?? ''
      for (const record of records) await accept(record)
      text = file === undefined ? await io.stdin.read() : undefined
    }
    if (rest !== '') await accept(rest)
    if (batch.length > 0 || (started === 0 && !options.has('r') && placeholder === undefined)) await run(batch)
    await waitUntilFewerThan(1)
    return codes.some((code) => code !== 0) ? 123 : 0
  },
)

export const commands: Commands = { xargs }
