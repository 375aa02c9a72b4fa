// wc.
import { byteLength } from '#workers/apimachinery/bytes-in-text.ts'
import type { Commands } from '../../admin/command.ts'
import { splitLines, tool } from '../context.ts'

const counters = {
  l: (text: string) => text.split('\n').length - 1,
  w: (text: string) => text.match(/[^ \t-\r]+/g)?.length ?? 0,
  m: (text: string) => [...text].length,
  c: byteLength,
  L: (text: string) => splitLines(text).reduce((most, line) => Math.max(most, line.length), 0),
}

const wc = tool({ usage: '[FILE]...', flags: 'l|lines w|words m|chars c|bytes L|max-line-length' }, async (io) => {
  const { fs, options, operands } = io
  const all = ['l', 'w', 'm', 'c', 'L'] as const
  const kinds = all.filter((kind) => (options.given.length > 0 ? options.has(kind) : 'lwc'.includes(kind)))
  // GNU wc takes the width from the files' sizes, before it reads them.
  const sizes = io.files.map((file) => (file === '-' || file.startsWith('/dev/') ? 1e6 : (fs.tryStat(file)?.size ?? 0)))
  const isAlone = kinds.length === 1 && operands.length < 2
  const width = isAlone ? 0 : io.isBusybox ? 9 : `${sizes.reduce((sum, size) => sum + size)}`.length
  const totals = kinds.map(() => 0)
  const show = (counts: readonly number[], ...name: string[]): void =>
    io.print([...counts.map((count) => `${count}`.padStart(width)), ...name].join(' '))
  await io.eachFile(async (file) => {
    // A sparse file has a size but cannot be read.
    const size =
      kinds.join('') === 'c' && fs.tryStat(file)?.type === 'file' && fs.access(file, 'r') ? fs.stat(file).size : 0
    const text = size > 0 ? '' : await io.read(file)
    const counts = kinds.map((kind) => size || counters[kind](text))
    for (const [at, count] of counts.entries())
      totals[at] = kinds[at] === 'L' ? Math.max(totals[at] ?? 0, count) : (totals[at] ?? 0) + count
    show(counts, ...(operands.length > 0 ? [file] : []))
  })
  if (operands.length > 1) show(totals, 'total')
})

export const commands: Commands = { wc }
