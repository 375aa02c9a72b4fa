// Tools for sorted input: uniq, comm and join.
import type { Commands } from '../../admin/command.ts'
import { type Context, splitLines, tool } from '../context.ts'

const uniq = tool(
  {
    usage: '[INPUT [OUTPUT]]',
    flags: 'c|count d|repeated D u|unique i|ignore-case f|skip-fields= s|skip-chars= w|check-chars= z|zero-terminated',
  },
  async (io) => {
    const { options } = io
    io.expectOperands(0, 2)
    const [input = '-', output = '/dev/stdout'] = io.operands
    const fields = new RegExp(`^(?:[ \\t]*[^ \\t]*){0,${Math.min(1000, io.count('f', 0))}}`)
    const [skipped, width, terminator] = [io.count('s', 0), io.count('w', Infinity), options.has('z') ? '\0' : '\n']
    const keyOf = (line: string): string =>
      (options.has('i') ? line.toLowerCase() : line).replace(fields, '').slice(skipped, skipped + width)
    io.write(output, '')
    const group: string[] = []
    const emit = (): void => {
      const lines = group.splice(0)
      if (lines.length === 0 || (lines.length > 1 ? options.has('u') : options.has('d', 'D'))) return
      const count = options.has('c') ? `${`${lines.length}`.padStart(7)} ` : ''
      for (const line of options.has('D') ? lines : lines.slice(0, 1)) io.write(output, count + line + terminator, true)
    }
    const add = (line: string): void => {
      if (keyOf(line) !== keyOf(group[0] ?? line)) emit()
      group.push(line)
    }
    await io.eachFile((file) => io.eachLine(file, add, terminator), [input])
    emit()
  },
)

async function readBoth(io: Context): Promise<readonly [string[], string[]]> {
  io.expectOperands(2, 2)
  const [first = '', second = ''] = io.operands
  return [splitLines(await io.mustRead(first)), splitLines(await io.mustRead(second))]
}

const isSorted = (keys: readonly string[]): boolean => keys.every((key, at) => key >= (keys[at - 1] ?? ''))

const comm = tool({ usage: 'FILE1 FILE2', flags: '1 2 3 output-delimiter= nocheck-order' }, async (io) => {
  const { options } = io
  const [left, right] = await readBoth(io)
  const show = (column: number, line = ''): void => {
    const indent = ['1', '2'].slice(0, column - 1).filter((earlier) => !options.has(earlier)).length
    if (!options.has(`${column}`)) io.print((options.get('output-delimiter') ?? '\t').repeat(indent) + line)
  }
  for (let [i, j] = [0, 0]; i < left.length || j < right.length; ) {
    const [a, b] = [left[i], right[j]]
    if (a === b) j++
    if (b === undefined || (a !== undefined && a <= b)) show(a === b ? 3 : 1, left[i++])
    else show(2, right[j++])
  }
  if (options.has('nocheck-order') || left.join('\n') === right.join('\n')) return
  const unsorted = [left, right].flatMap((lines, at) => (isSorted(lines) ? [] : [at + 1]))
  for (const number of unsorted) io.warn(`file ${number} is not in sorted order`)
  if (unsorted.length > 0) io.warn('input is not in sorted order')
})

const join = tool(
  { usage: 'FILE1 FILE2', flags: '1= 2= j= t= a= v= e= o= i|ignore-case header nocheck-order' },
  async (io) => {
    const { options } = io
    const separator = options.get('t')
    const split = (line: string): string[] =>
      separator === undefined ? (line.match(/[^ \t]+/g) ?? []) : line.split(separator)
    const [left = [], right = []] = (await readBoth(io)).map((lines) => lines.map(split))
    const columns = ['1', '2'].map((file) => io.count(file, io.count('j', 1, 'field number'), 'field number') - 1)
    const keyOf = (row: readonly string[] | undefined, file: number): string | undefined => {
      const key = row && (row[columns[file] ?? 0] ?? '')
      return options.has('i') ? key?.toLowerCase() : key
    }
    const format = options.all('o').flatMap((list) => list.split(/[ ,]/))
    const invalid = format.find((item) => !/^(0|[12]\.\d+)$/.test(item))
    if (invalid !== undefined) throw io.failure(`invalid field specifier: '${invalid}'`)
    const show = (...rows: (readonly string[] | undefined)[]): void => {
      const key = rows[0]?.[columns[0] ?? 0] ?? rows[1]?.[columns[1] ?? 0]
      const cells =
        format.length > 0
          ? format.map((item) => (item === '0' ? key : rows[Number(item[0]) - 1]?.[Number(item.slice(2)) - 1]))
          : [key, ...rows.flatMap((row = [], file) => row.toSpliced(columns[file] ?? 0, 1))]
      io.print(cells.map((cell) => cell || (options.get('e') ?? '')).join(separator ?? ' '))
    }
    if (options.has('header')) show(left.shift(), right.shift())
    const unpaired = [...options.all('a'), ...options.all('v')]
    let hasUnpaired = false
    for (let [i, j] = [0, 0]; i < left.length || j < right.length; ) {
      const [a, b] = [keyOf(left[i], 0), keyOf(right[j], 1)]
      hasUnpaired ||= a !== b
      if (a === b) {
        const start = j
        while (keyOf(right[j], 1) === a) j++
        for (; keyOf(left[i], 0) === a; i++)
          if (!options.has('v')) for (const row of right.slice(start, j)) show(left[i], row)
      } else if (b === undefined || (a !== undefined && a < b)) {
        if (unpaired.includes('1')) show(left[i], undefined)
        i++
      } else {
        if (unpaired.includes('2')) show(undefined, right[j])
        j++
      }
    }
    const isOrdered = [left, right].every((rows, file) => isSorted(rows.map((row) => keyOf(row, file) ?? '')))
    if (hasUnpaired && !isOrdered && !options.has('nocheck-order')) io.warn('input is not in sorted order')
  },
)

export const commands: Commands = { comm, join, uniq }
