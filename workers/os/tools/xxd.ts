// xxd and `hexdump -C`: bytes in hexadecimal beside their text, and back from it.
import { fromUtf8, utf8Bytes } from '../../apimachinery/utf8.ts'
import { allText, guarded, readOptions, ToolProblem } from './tool.ts'

export const xxd = guarded('xxd', async (io) => {
  const { flags, values, rest } = readOptions(io.args, {
    ...{ p: 'flag', r: 'flag', u: 'flag', l: 'value', s: 'value', c: 'value', g: 'value' },
  })
  const text = await allText(io, 'xxd', rest.slice(0, 1))
  if (flags.has('r')) {
    io.out(fromUtf8(flags.has('p') ? fromHex(text) : text.split('\n').flatMap((line) => fromHex(hexColumns(line)))))
    return 0
  }
  const number = (letter: string, otherwise: number): number => {
    const value = Number(values.get(letter)?.[0] ?? otherwise)
    if (!Number.isInteger(value) || value < 0) throw new ToolProblem(`invalid number for -${letter}`)
    return value
  }
  const from = number('s', 0)
  const bytes = utf8Bytes(text).slice(from, from + number('l', Number.MAX_SAFE_INTEGER))
  const isPlain = flags.has('p')
  const width = Math.max(1, number('c', isPlain ? 30 : 16))
  const group = number('g', 2) || width
  const hex = (byte: number): string => {
    const digits = byte.toString(16).padStart(2, '0')
    return flags.has('u') ? digits.toUpperCase() : digits
  }
  const columns = width * 2 + Math.ceil(width / group) - 1
  for (let at = 0; at < bytes.length; at += width) {
    const row = bytes.slice(at, at + width)
    const digits = row.map((byte, i) => (isPlain || i === 0 || i % group > 0 ? hex(byte) : ` ${hex(byte)}`)).join('')
    const place = (from + at).toString(16).padStart(8, '0')
    io.out(isPlain ? `${digits}\n` : `${place}: ${digits.padEnd(columns)}  ${row.map(shown).join('')}\n`)
  }
  return 0
})

export const hexdump = guarded('hexdump', async (io) => {
  const { flags, values, rest } = readOptions(io.args, { C: 'flag', v: 'flag', n: 'value', s: 'value' })
  if (!flags.has('C')) throw new ToolProblem('only the form -C is simulated here')
  const from = Number(values.get('s')?.[0] ?? 0)
  const end = from + Number(values.get('n')?.[0] ?? Number.MAX_SAFE_INTEGER)
  const bytes = utf8Bytes(await allText(io, 'hexdump', rest)).slice(from, end)
  const place = (at: number) => (from + at).toString(16).padStart(8, '0')
  let [last, isRepeated] = ['', false]
  for (let at = 0; at < bytes.length; at += 16) {
    const row = bytes.slice(at, at + 16)
    const digits = row.map((byte, i) => `${i === 8 ? ' ' : ''}${byte.toString(16).padStart(2, '0')} `).join('')
    // Rows that are like the one above are one star.
    if (digits === last && !flags.has('v') && row.length === 16) {
      if (!isRepeated) io.out('*\n')
      isRepeated = true
      continue
    }
    ;[last, isRepeated] = [digits, false]
    io.out(`${place(at)}  ${digits.padEnd(49)} |${row.map(shown).join('')}|\n`)
  }
  if (bytes.length > 0) io.out(`${place(bytes.length)}\n`)
  return 0
})

function shown(byte: number): string {
  return byte > 31 && byte < 127 ? String.fromCharCode(byte) : '.'
}

/** What stands between the place and the text in a line of xxd's own. */
function hexColumns(line: string): string {
  return /^[0-9a-fA-F]+: ?((?:[0-9a-fA-F]+ ?)*)/.exec(line)?.[1] ?? ''
}

function fromHex(text: string): number[] {
  return (text.replace(/[^0-9a-fA-F]/g, '').match(/../g) ?? []).map((digits) => Number.parseInt(digits, 16))
}
