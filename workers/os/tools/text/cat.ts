// Tools that copy their input, whole or line by line: cat, tac, rev, nl, tee and the pagers.
import { utf8Bytes } from '#workers/apimachinery/utf8.ts'
import type { Commands } from '../../admin/command.ts'
import { type Context, tool } from '../context.ts'
import { Regex } from '../regex/regex.ts'

const usage = '[FILE]...'

function showNonPrinting(line: string): string {
  const caret = (byte: number): string =>
    byte < 32 || byte === 127 ? `^${String.fromCharCode(byte ^ 64)}` : String.fromCharCode(byte)
  return utf8Bytes(line)
    .map((byte) => (byte > 127 ? `M-${caret(byte - 128)}` : byte === 9 ? '\t' : caret(byte)))
    .join('')
}

function concatenate(io: Context): Promise<void> {
  const describe = (file: string): string => (io.isBusybox ? `cannot open '${file}'` : file)
  return io.eachFile((file) => io.eachPiece(file, (text) => io.out(text)), io.files, describe)
}

function decorate(io: Context): Promise<void> {
  const { options } = io
  let [number, blanks, isMidLine] = [0, 0, false]
  return io.eachFile((file) =>
    io.eachLine(file, (line, end) => {
      blanks = line === '' ? blanks + 1 : 0
      if (blanks > 1 && options.has('s')) return
      if (!isMidLine && (options.has('b') ? line !== '' : options.has('n', 'N')))
        io.out(`${`${++number}`.padStart(6)}\t`)
      const text = options.has('v', 'A', 'e', 't') ? showNonPrinting(line) : line
      io.out(
        (options.has('T', 'A', 't') ? text.replaceAll('\t', '^I') : text) +
          (end && options.has('E', 'A', 'e') ? '$\n' : end),
      )
      isMidLine = end === ''
    }),
  )
}

const cat = tool(
  {
    usage,
    flags: 'n|number b|number-nonblank s|squeeze-blank A|show-all E|show-ends T|show-tabs v|show-nonprinting e t',
    harmless: 'u',
  },
  (io) => (io.options.given.length > 0 ? decorate(io) : concatenate(io)),
)

/** The terminal scrolls, so a pager prints everything, as it does when its output is not a terminal. */
const pager = tool(
  {
    usage,
    flags: 'N|LINE-NUMBERS s|squeeze-blank-lines',
    harmless: 'R|RAW-CONTROL-CHARS r S|chop-long-lines F|quit-if-one-screen X|no-init i|ignore-case I',
  },
  (io) => (io.options.has('N', 's') ? decorate(io) : concatenate(io)),
)

const tac = tool({ usage, flags: 's|separator=' }, (io) => {
  const separator = io.options.get('s') || '\n'
  const reverse = async (file: string): Promise<void> => {
    const records = (await io.read(file)).split(separator)
    io.out(
      (records.pop() ?? '') +
        records
          .reverse()
          .map((record) => record + separator)
          .join(''),
    )
  }
  return io.eachFile(reverse, io.files, (file) => `failed to open '${file}' for reading`)
})

const rev = tool({ usage }, (io) =>
  io.eachFile(
    (file) => io.eachLine(file, (line, end) => io.out([...line].reverse().join('') + end)),
    io.files,
    (file) => `cannot open ${file}`,
  ),
)

const nl = tool(
  {
    usage,
    flags:
      'b|body-numbering= n|number-format= s|number-separator= w|number-width= v|starting-line-number= i|line-increment=',
  },
  (io) => {
    const { options } = io
    const [style, format, separator] = [options.get('b') ?? 't', options.get('n') ?? 'rn', options.get('s') ?? '\t']
    if (!/^([atn]$|p)/.test(style)) throw io.usageFailure(`invalid body numbering style: '${style}'`)
    if (!/^(ln|rn|rz)$/.test(format)) throw io.usageFailure(`invalid line numbering format: '${format}'`)
    const pattern = new Regex({ a: '', t: '.' }[style] ?? style.slice(1), 'basic')
    const [width, step] = [io.count('w', 6), io.count('i', 1)]
    let number = io.count('v', 1) - step
    return io.eachFile((file) =>
      io.eachLine(file, (line) => {
        if (style === 'n' || !pattern.test(line)) return io.print(' '.repeat(width + separator.length) + line)
        number += step
        io.print(
          (format === 'ln' ? `${number}`.padEnd(width) : `${number}`.padStart(width, format === 'rz' ? '0' : ' ')) +
            separator +
            line,
        )
      }),
    )
  },
)

const tee = tool({ usage, flags: 'a|append i|ignore-interrupts' }, (io) => {
  if (io.options.has('i')) io.host.onSignal('INT', () => {})
  const appends = io.host.resume('tee', () => true) ?? io.options.has('a')
  let files = io.operands.filter((file) => io.try(file, () => io.write(file, '', appends)))
  return io.eachPiece('-', (text) => {
    files = files.filter((file) => io.try(file, () => io.write(file, text, true)))
    io.out(text)
  })
})

export const commands: Commands = { cat, less: pager, more: pager, nl, pager, rev, tac, tee }
