// sort and shuf, in the C locale.
import type { Commands } from '../../admin/command.ts'
import { type Context, splitLines, tool } from '../context.ts'
import { compareText, compareVersions } from '../format/compare.ts'
import { monthNames } from '../format/strftime.ts'

type Key = {
  readonly from: readonly [field: number, char: number]
  /** A character of 0 is the end of the field. */
  readonly to: readonly [field: number, char: number] | undefined
  readonly flags: string
}

const orderFlags = [...'bdfghMnRrV']

function parseKey(io: Context, text: string, defaults: string): Key {
  const match = /^(\d+)(?:\.(\d+))?([bdfghMnRrV]*)(?:,(\d+)(?:\.(\d+))?([bdfghMnRrV]*))?$/.exec(text)
  if (!match) throw io.failure(`invalid field specification '${text}'`)
  const [, field, char = 1, flags = '', lastField, lastChar = 0, more = ''] = match
  if (Number(field) === 0 || lastField === '0')
    throw io.failure(`field number is zero: invalid field specification '${text}'`)
  return {
    from: [Number(field), Number(char)],
    to: lastField ? [Number(lastField), Number(lastChar)] : undefined,
    flags: flags + more || defaults,
  }
}

/** Without a separator, a field includes the blanks before it. */
function keyText(line: string, { from, to, flags }: Key, separator: string | undefined): string {
  const fields = separator === undefined ? (line.match(/[ \t]*[^ \t]+|[ \t]+/g) ?? []) : line.split(separator)
  const lengthOf = (count: number): number => fields.slice(0, count).join(separator ?? '').length
  const positionOf = (field: number, char: number): number => {
    const blanks = flags.includes('b') ? (/^[ \t]*/.exec(fields[field - 1] ?? '')?.[0].length ?? 0) : 0
    return lengthOf(field - 1) + (separator !== undefined && field > 1 ? 1 : 0) + blanks + char
  }
  return line.slice(positionOf(from[0], from[1] - 1), to && (to[1] === 0 ? lengthOf(to[0]) : positionOf(...to)))
}

type SortValue = string | readonly [magnitude: number, value: number]

function sortValue(text: string, flags: string, shuffled: (text: string) => number): SortValue {
  const [, digits = '0', unit = ''] = /^\s*(-?(?:\d+\.?\d*|\.\d+))([kKMGTPE]?)/.exec(text) ?? []
  const number = Number(digits)
  if (flags.includes('n')) return [0, number]
  if (flags.includes('h')) return [unit ? Math.sign(number) * ('KMGTPE'.indexOf(unit.toUpperCase()) + 1) : 0, number]
  if (flags.includes('g')) return Number.isNaN(Number.parseFloat(text)) ? [-1, 0] : [0, Number.parseFloat(text)]
  if (flags.includes('M'))
    return [0, monthNames.findIndex((name) => text.trim().toLowerCase().startsWith(name.slice(0, 3).toLowerCase()))]
  if (flags.includes('R')) return [0, shuffled(text)]
  const kept = flags.includes('d') ? text.replace(/[^a-z\d \t]/gi, '') : text
  return flags.includes('f') ? kept.toUpperCase() : kept
}

function writeResult(io: Context, lines: readonly string[]): void {
  const [text, path] = [lines.map((line) => line + (io.options.has('z') ? '\0' : '\n')).join(''), io.options.get('o')]
  if (path === undefined) io.out(text)
  else io.must(`open failed: ${path}`, () => io.write(path, text))
}

const sort = tool(
  {
    usage: '[FILE]...',
    flags: `b|ignore-leading-blanks d|dictionary-order f|ignore-case g|general-numeric-sort h|human-numeric-sort M|month-sort n|numeric-sort
      R|random-sort r|reverse V|version-sort k|key= t|field-separator= u|unique s|stable o|output= c|check C z|zero-terminated`,
    harmless: 'm|merge S|buffer-size= T|temporary-directory= parallel=',
    failureCode: 2,
  },
  async (io) => {
    const { options } = io
    const separator = options.get('t')?.replace(/^\\0$/, '\0')
    if (separator !== undefined && [...separator].length !== 1)
      throw io.failure(separator ? `multi-character tab '${separator}'` : 'empty tab')
    const defaults = orderFlags.filter((flag) => options.has(flag)).join('')
    const keys = (options.has('k') ? options.all('k') : ['1']).map((text) => parseKey(io, text, defaults))
    const ranks = new Map<string, number>()
    const shuffled = (text: string): number => ranks.get(text) ?? ranks.set(text, io.host.random.unit()).get(text) ?? 0
    const rows: { readonly line: string; readonly values: readonly SortValue[] }[] = []
    for (const file of io.files)
      for (const line of splitLines(await io.mustRead(file, `cannot read: ${file}`), options.has('z') ? '\0' : '\n'))
        rows.push({ line, values: keys.map((key) => sortValue(keyText(line, key, separator), key.flags, shuffled)) })
    const [isUnique, isStable, sign] = [options.has('u'), options.has('s', 'u'), options.has('r') ? -1 : 1]
    const compare = (a: (typeof rows)[number], b: (typeof rows)[number]): number => {
      for (const [index, { flags }] of keys.entries()) {
        const [one = '', other = ''] = [a.values[index], b.values[index]]
        const order =
          typeof one === 'string' || typeof other === 'string'
            ? (flags.includes('V') ? compareVersions : compareText)(String(one), String(other))
            : one[0] - other[0] || one[1] - other[1]
        if (order) return flags.includes('r') ? -order : order
      }
      return isStable ? 0 : sign * compareText(a.line, b.line)
    }
    if (options.has('c', 'C')) {
      const at = rows.findIndex((row, index) => index > 0 && compare(rows[index - 1] ?? row, row) > (isUnique ? -1 : 0))
      if (at >= 0 && options.has('c')) io.warn(`${io.files[0]}:${at + 1}: disorder: ${rows[at]?.line}`, 0)
      return at < 0 ? 0 : 1
    }
    const kept = rows
      .sort(compare)
      .filter((row, index) => !isUnique || index === 0 || compare(rows[index - 1] ?? row, row) !== 0)
    return writeResult(
      io,
      kept.map(({ line }) => line),
    )
  },
)

const maxShuffled = 1_000_000

const shuf = tool(
  { usage: '[FILE]', flags: 'e|echo i|input-range= n|head-count= o|output= r|repeat z|zero-terminated' },
  async (io) => {
    const { options } = io
    const range = options.get('i')
    const [, low = 0, high] = /^(\d{1,15})-(\d{1,15})$/.exec(range ?? '') ?? []
    if (range !== undefined && !(Number(low) <= Number(high) + 1)) throw io.failure(`invalid input range: '${range}'`)
    if (!options.has('e')) io.expectOperands(0, range === undefined ? 1 : 0)
    const lines = options.has('e')
      ? io.operands
      : range === undefined
        ? splitLines(await io.mustRead(io.files[0] ?? '-'), options.has('z') ? '\0' : '\n')
        : undefined
    const size = lines?.length ?? Number(high) - Number(low) + 1
    const count = Math.min(io.count('n', Infinity, 'line count'), options.has('r') && size > 0 ? Infinity : size)
    if (count > maxShuffled) throw io.failure(`output exceeds the limit of ${maxShuffled} lines; use -n`)
    // Fisher-Yates on a sparse array, so that a huge range costs nothing.
    const swapped = new Map<number, number>()
    const picked = Array.from({ length: count }, (_, index) => {
      if (options.has('r')) return io.host.random.below(size)
      const other = index + io.host.random.below(size - index)
      const value = swapped.get(other) ?? other
      swapped.set(other, swapped.get(index) ?? index)
      return value
    })
    writeResult(
      io,
      picked.map((index) => lines?.[index] ?? `${Number(low) + index}`),
    )
  },
)

export const commands: Commands = { shuf, sort }
