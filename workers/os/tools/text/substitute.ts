// tr and envsubst: replace characters and variables.
import type { Commands } from '../../admin/command.ts'
import { type Context, tool } from '../context.ts'
import { unescapeText } from '../format/printf.ts'

const classes: ReadonlyMap<string, RegExp> = new Map(
  Object.entries({
    alnum: /[a-z\d]/i,
    alpha: /[a-z]/i,
    blank: /[ \t]/,
    cntrl: /\p{Cc}/u,
    digit: /\d/,
    graph: /[!-~]/,
    lower: /[a-z]/,
    print: /[ -~]/,
    punct: /[!-/:-@[-`{-~]/,
    space: /\s/,
    upper: /[A-Z]/,
    xdigit: /[\da-f]/i,
  }),
)

function range(from: number, to: number): string[] {
  return Array.from({ length: to - from + 1 }, (_, at) => String.fromCodePoint(from + at))
}

const character = String.raw`\\[0-7]{1,3}|\\.|.`
const item = new RegExp(String.raw`\[:(\w+):\]|\[(${character})\*(\d{0,4})\]|(${character})(?:-(${character}))?`, 'gsu')

function expandSet(io: Context, set: string): string[] {
  const codeOf = (text: string): number =>
    unescapeText(text)
      .replace(/^\\(?=.)/s, '')
      .codePointAt(0) ?? 0
  return [...set.matchAll(item)].flatMap(([whole, name, repeated, count, from = '', to = from]) => {
    if (repeated !== undefined)
      return Array.from({ length: Number(count) || 1 }, () => String.fromCodePoint(codeOf(repeated)))
    if (name !== undefined) {
      const pattern = classes.get(name)
      if (!pattern) throw io.failure(`invalid character class '${name}'`)
      return range(0, 127).filter((char) => pattern.test(char))
    }
    if (codeOf(to) < codeOf(from))
      throw io.failure(`range-endpoints of '${whole}' are in reverse collating sequence order`)
    return range(codeOf(from), codeOf(to))
  })
}

const tr = tool(
  { usage: 'SET1 [SET2]', flags: 'c|C|complement d|delete s|squeeze-repeats t|truncate-set1', stopAtOperand: true },
  (io) => {
    const { options } = io
    const [deletes, isComplement] = [options.has('d'), options.has('c')]
    io.expectOperands(deletes === options.has('s') ? 2 : 1, deletes && !options.has('s') ? 1 : 2)
    const [from = [], to] = io.operands.map((set) => expandSet(io, set))
    if (to?.length === 0 && !deletes && !options.has('t'))
      throw io.failure('when not truncating set1, string2 must be non-empty')
    const replacements = new Map(
      from.slice(0, options.has('t') ? to?.length : undefined).map((char, at) => [char, to?.[at] ?? to?.at(-1)]),
    )
    const isMember = (char: string): boolean => replacements.has(char) !== isComplement
    const squeezed = new Set(to)
    const squeezes = options.has('s') ? (char: string) => (to ? squeezed.has(char) : isMember(char)) : () => false
    let last = ''
    return io.eachPiece('-', (text) => {
      for (const char of text) {
        if (deletes && isMember(char)) continue
        const next = (!deletes && isMember(char) && (replacements.get(char) ?? to?.at(-1))) || char
        if (next !== last || !squeezes(next)) io.out(next)
        last = next
      }
    })
  },
)

const variable = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g

const envsubst = tool({ usage: '[SHELL-FORMAT]', flags: 'v|variables' }, (io) => {
  const { env } = io.host
  io.expectOperands(io.options.has('v') ? 1 : 0, 1)
  const [format] = io.operands
  const names = [...(format ?? '').matchAll(variable)].map(([, bare, braced]) => bare ?? braced)
  if (io.options.has('v')) return io.out(names.map((name) => `${name}\n`).join(''))
  const substitute = (whole: string, bare: string | undefined, braced: string): string => {
    const name = bare ?? braced
    return format !== undefined && !names.includes(name) ? whole : (Object.hasOwn(env, name) && env[name]) || ''
  }
  return io.eachLine('-', (line, end) => io.out(line.replace(variable, substitute) + end))
})

export const commands: Commands = { envsubst, tr }
