// cmp: where two files begin to differ.
import { utf8Bytes } from '../../apimachinery/utf8.ts'
import { allText, guarded, readOptions, ToolProblem } from './tool.ts'

export const cmp = guarded('cmp', async (io) => {
  const { flags, rest } = readOptions(io.args, { s: 'flag', silent: 'flag', quiet: 'flag' })
  const [first, second = '-'] = rest
  if (first === undefined) throw new ToolProblem("missing operand after 'cmp'", 2)
  const bytesOf = async (file: string): Promise<readonly number[]> => {
    const text = file === '-' ? await allText(io, 'cmp', []) : io.readFile(file)
    if (text === undefined) throw new ToolProblem(`${file}: No such file or directory`, 2)
    return utf8Bytes(text)
  }
  const [a, b] = [await bytesOf(first), await bytesOf(second)]
  const isSilent = flags.size > 0
  const shared = Math.min(a.length, b.length)
  let at = 0
  let line = 1
  while (at < shared && a[at] === b[at]) if (a[at++] === 10) line++
  if (at < shared) {
    if (!isSilent) io.out(`${first} ${second} differ: byte ${at + 1}, line ${line}\n`)
    return 1
  }
  if (a.length === b.length) return 0
  const shorter = a.length < b.length ? first : second
  const where =
    at === 0
      ? 'which is empty'
      : a[at - 1] === 10
        ? `after byte ${at}, line ${line - 1}`
        : `after byte ${at}, in line ${line}`
  if (!isSilent) io.err(`cmp: EOF on ${shorter} ${where}\n`)
  return 1
})
