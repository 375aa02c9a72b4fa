// Brace expansion: `a{b,c}`, `{1..10..2}` and `{a..z}`.
import { checkWordCount, limitError } from '../state/errors.ts'
import type { Part } from '../syntax/ast.ts'

/** Unquoted text, split at braces and commas, or any other part. */
type Atom = string | Part

const maxBraces = 500
const maxAtoms = 4_000_000

export function expandBraces(parts: readonly Part[]): readonly (readonly Part[])[] {
  if (!parts.some((part) => part.type === 'text' && !part.quoted && part.text.includes('{'))) return [parts]
  const atoms = parts.flatMap<Atom>((part) =>
    part.type === 'text' && !part.quoted ? (part.text.match(/[{},]|[^{},]+/g) ?? []) : [part],
  )
  if (atoms.filter((atom) => atom === '{').length > maxBraces)
    throw limitError('the number of braces in a word', maxBraces)
  return expand(atoms).map(toParts)
}

function expand(atoms: readonly Atom[]): (readonly Atom[])[] {
  for (let open = atoms.indexOf('{'); open >= 0; open = atoms.indexOf('{', open + 1)) {
    const group = groupAt(atoms, open)
    if (!group) continue
    const [prefix, suffixes] = [atoms.slice(0, open), expand(atoms.slice(group.close + 1))]
    const count = group.choices.length * suffixes.length
    checkWordCount(count)
    if (count * (open + 1 + (suffixes[0]?.length ?? 0)) > maxAtoms)
      throw limitError('the size of a brace expansion', maxAtoms)
    return group.choices.flatMap((choice) => suffixes.map((suffix) => [...prefix, ...choice, ...suffix]))
  }
  return [atoms]
}

function groupAt(atoms: readonly Atom[], open: number): { close: number; choices: (readonly Atom[])[] } | undefined {
  const cuts = [open]
  for (let at = open, depth = 0; at < atoms.length; at++) {
    depth += atoms[at] === '{' ? 1 : atoms[at] === '}' ? -1 : 0
    if (depth === 1 && atoms[at] === ',') cuts.push(at)
    if (depth > 0) continue
    if (cuts.length === 1) {
      const inner = atoms[open + 1]
      const choices = at === open + 2 && typeof inner === 'string' ? sequence(inner) : undefined
      return choices && { close: at, choices: choices.map((text) => [text]) }
    }
    let count = 0
    const choices = cuts.flatMap((cut, index) => {
      const found = expand(atoms.slice(cut + 1, cuts[index + 1] ?? at))
      count += found.length
      checkWordCount(count)
      return found
    })
    return { close: at, choices }
  }
  return undefined
}

function sequence(text: string): string[] | undefined {
  const [, first = '', last = '', increment = '1'] =
    /^([-+]?\d{1,15})\.\.([-+]?\d{1,15})(?:\.\.([-+]?\d{1,15}))?$/.exec(text) ??
    /^([a-z])\.\.([a-z])(?:\.\.([-+]?\d{1,15}))?$/i.exec(text) ??
    []
  if (first === '') return undefined
  const isLetters = !/\d/.test(first)
  const [from, to] = isLetters ? [first.charCodeAt(0), last.charCodeAt(0)] : [Number(first), Number(last)]
  const step = (Math.abs(Number(increment)) || 1) * (to < from ? -1 : 1)
  const length = Math.floor((to - from) / step) + 1
  const width = /^-?0\d/.test(first) || /^-?0\d/.test(last) ? Math.max(first.length, last.length) : 0
  checkWordCount(length)
  return Array.from({ length }, (_, index) => {
    const value = from + index * step
    if (isLetters) return String.fromCharCode(value)
    return value < 0 ? `-${`${-value}`.padStart(width - 1, '0')}` : `${value}`.padStart(width, '0')
  })
}

function toParts(atoms: readonly Atom[]): Part[] {
  const parts: Part[] = []
  for (const atom of atoms) {
    const last = parts.at(-1)
    if (typeof atom !== 'string') parts.push(atom)
    else if (last?.type === 'text' && !last.quoted) parts[parts.length - 1] = { ...last, text: last.text + atom }
    else parts.push({ type: 'text', text: atom, quoted: false })
  }
  return parts
}
