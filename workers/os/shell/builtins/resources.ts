// umask and ulimit.
import { CommandError } from '../state/errors.ts'
import { type Builtins, withOptions } from './builtin.ts'

const classes = ['u', 'g', 'o']

function bitsOf(letters: string): number {
  return [...'xwr'].reduce((bits, letter, index) => (letters.includes(letter) ? bits | (1 << index) : bits), 0)
}

function parseMask(text: string, mask: number): number {
  if (/^0*[0-7]{1,3}$/.test(text)) return Number.parseInt(text, 8)
  if (/^\d/.test(text)) throw new CommandError(`${text}: octal number out of range`)
  let allowed = ~mask
  for (const clause of text.split(',')) {
    const [, who = '', operator, letters = ''] = /^([ugoa]*)([-+=])([rwx]*)$/.exec(clause) ?? []
    if (!operator) throw new CommandError(`\`${clause}': invalid symbolic mode`)
    const scope = classes.reduce(
      (bits, name, index) => (/^$|a/.test(who) || who.includes(name) ? bits | (0o700 >> (3 * index)) : bits),
      0,
    )
    const bits = (bitsOf(letters) * 0o111) & scope
    allowed = operator === '-' ? allowed & ~bits : (operator === '=' ? allowed & ~scope : allowed) | bits
  }
  return ~allowed & 0o777
}

const umask = withOptions('[-p] [-S] [mode]', { flags: 'p S' }, ({ shell }, options) => {
  const [mode] = options.operands
  if (mode !== undefined) shell.fs = shell.fs.with({ umask: parseMask(mode, shell.fs.umask) })
  const mask = shell.fs.umask
  const symbolic = classes.map(
    (name, index) => `${name}=${[...'rwx'].filter((letter) => !((mask >> (6 - 3 * index)) & bitsOf(letter))).join('')}`,
  )
  if (options.has('S')) shell.print(`${symbolic.join(',')}\n`)
  else if (mode === undefined) shell.print(`${options.has('p') ? 'umask ' : ''}${mask.toString(8).padStart(4, '0')}\n`)
  return 0
})

const resources: Readonly<Record<string, readonly [label: string, initial: string]>> = {
  c: ['core file size', '0'],
  f: ['file size', 'unlimited'],
  l: ['max locked memory', '8192'],
  n: ['open files', '1048576'],
  s: ['stack size', '8192'],
  u: ['max user processes', 'unlimited'],
  v: ['virtual memory', 'unlimited'],
}

/** A shell remembers the limits, so that entrypoints which raise them run. Nothing enforces them. */
const ulimit = withOptions(
  '[-SHacflnsuv] [limit]',
  { flags: 'a c f l n s u v', harmless: 'S H' },
  ({ shell }, options) => {
    const [value] = options.operands
    const chosen = Object.entries(resources).filter(([letter]) => options.has(letter, 'a'))
    const entries = chosen.length > 0 ? chosen : Object.entries(resources).filter(([letter]) => letter === 'f')
    if (value !== undefined && !/^(\d+|unlimited)$/.test(value)) throw new CommandError(`${value}: invalid number`)
    for (const [letter, [label, initial]] of entries) {
      if (value !== undefined) shell.resourceLimits = { ...shell.resourceLimits, [letter]: value }
      else
        shell.print(
          `${entries.length > 1 ? `${label.padEnd(36)}(-${letter}) ` : ''}${shell.resourceLimits[letter] ?? initial}\n`,
        )
    }
    return 0
  },
)

export const resourceBuiltins: Builtins = { ulimit, umask }
