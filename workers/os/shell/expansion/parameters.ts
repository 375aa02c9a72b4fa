// Parameter expansion: `$name` and every form of `${…}`.
import { checkLength, ShellError } from '../state/errors.ts'
import { optionLetters } from '../state/options.ts'
import type { Shell } from '../state/shell.ts'
import type { Parameter, Part } from '../syntax/ast.ts'
import { decodeAnsiC, doubleQuote, isIdentifier, quote } from '../syntax/quoting.ts'
import { fieldSeparators, joinSegments, type Segment } from './fields.ts'
import { characters, escapePattern, Pattern, sliceCharacters } from './pattern.ts'
import { decodePrompt } from './prompt.ts'
import {
  arithmetic,
  asArray,
  assign,
  findVariable,
  getValue,
  parseReference,
  printDeclaration,
  type Reference,
  resolve,
  sortedFlags,
  unboundError,
} from './variable-access.ts'

/** The elements of `$@` or `${name[@]}`. `isJoined` is true for `*`. */
export type ValueList = { readonly items: readonly string[]; readonly isJoined: boolean }

/** A value, or the word that takes its place as in `${name:-word}`. */
export type Expansion = string | ValueList | { readonly parts: readonly Part[] }

/** Expands an operand, without field splitting. */
type ExpandOperand = (parts: readonly Part[], isQuoted?: boolean) => Promise<readonly Segment[]>

type Value = string | ValueList | undefined
type Target = Reference & { readonly isList: boolean }

/** The value of a name or of a special parameter other than `@` and `*`. */
export function scalarValue(shell: Shell, name: string): string | undefined {
  switch (name) {
    case '?':
      return `${shell.status}`
    case '#':
      return `${shell.args.length}`
    case '$':
      return `${shell.pid}`
    case '!':
      return shell.lastJobPid?.toString()
    case '-': {
      const letters = Object.keys(optionLetters).filter((letter) => shell.options.has(optionLetters[letter] ?? ''))
      return letters.join('').replace(/(?=[j-zA-Z])|$/, shell.isInteractive ? 'i' : '') + shell.inputFlag
    }
    default:
      if (!/^\d/.test(name)) return getValue(shell, { name })
      return Number(name) === 0 ? shell.name : shell.args[Number(name) - 1]
  }
}

function lookUp(shell: Shell, { name, subscript, isList }: Target): Value {
  if (name === '@' || name === '*') return { items: shell.args, isJoined: name === '*' }
  if (!isList) return subscript === undefined ? scalarValue(shell, name) : getValue(shell, { name, subscript })
  return { items: variableOf(shell, name).values(), isJoined: subscript === '*' }
}

function variableOf(shell: Shell, name: string): ReturnType<typeof asArray> {
  return asArray(findVariable(shell, resolve(shell, { name }).name))
}

function labelOf({ name, subscript }: Reference): string {
  return subscript === undefined ? name : `${name}[${subscript}]`
}

export async function expandParameter(
  shell: Shell,
  node: Parameter,
  isQuoted: boolean,
  expand: ExpandOperand,
): Promise<Expansion> {
  const { name, prefix, operator, operand = [] } = node
  const isList = node.subscript?.raw === '@' || node.subscript?.raw === '*'
  const subscript = node.subscript && joinSegments(await expand(node.subscript.parts))
  let target: Target = { name, subscript, isList }
  if (prefix === '#' && isList) return `${variableOf(shell, name).size}`
  if (prefix === '!') {
    if (operator === '*' || operator === '@') {
      const isSet = (other: string) => other.startsWith(name) && shell.variables.get(other)?.value !== undefined
      return { items: shell.variables.names().filter(isSet), isJoined: operator === '*' }
    }
    if (isList && operator === '') return { items: variableOf(shell, name).keys(), isJoined: subscript === '*' }
    if (shell.variables.get(name)?.flags.includes('n') && subscript === undefined)
      return shell.variables.text(name) ?? ''
    target = indirectTarget(shell, target)
  }
  const value = lookUp(shell, target)
  if (/^:?[-=+?]$/.test(operator)) return withDefault(shell, node, target, value, () => expand(operand, isQuoted))
  if (value === undefined && shell.options.has('nounset'))
    throw unboundError(
      shell,
      prefix === '!' ? `!${name}` : /^[\d!]/.test(name) && shell.isBash ? `$${name}` : labelOf(target),
    )
  if (prefix === '#') return `${typeof value === 'object' ? value.items.length : characters(value ?? '').length}`
  if (operator === '') return value ?? ''
  if (operator === ':') {
    const bounds: number[] = []
    for (const parts of node.second ? [operand, node.second] : [operand])
      bounds.push(Number(arithmetic(shell, joinSegments(await expand(parts)))))
    return slice(shell, target, value ?? '', bounds[0] ?? 0, bounds[1])
  }
  if (/^@[AaKk]$/.test(operator)) return describe(shell, operator, target, value)
  if (value === undefined) return ''
  const transform = operator[0] === '@' ? transformer(shell, operator) : await patternOperation(shell, node, expand)
  return typeof value === 'string' ? transform(value) : { ...value, items: value.items.map(transform) }
}

function indirectTarget(shell: Shell, pointer: Target): Target {
  const value = lookUp(shell, pointer)
  const text = typeof value === 'object' ? value.items.join(' ') : value
  if (text === undefined && /^\d/.test(pointer.name)) return { ...pointer }
  if (text === undefined) throw new ShellError(`${labelOf(pointer)}: invalid indirect expansion`)
  const reference = /^(\d+|[@*#?$!-])$/.test(text) ? { name: text } : parseReference(shell, text)
  if (!reference) throw new ShellError(`${text}: invalid variable name`)
  return { ...reference, isList: /\[[@*]\]$/.test(text) }
}

async function withDefault(
  shell: Shell,
  { operator, operand = [] }: Parameter,
  target: Target,
  value: Value,
  expand: () => Promise<readonly Segment[]>,
): Promise<Expansion> {
  const separator = typeof value === 'object' && value.isJoined ? fieldSeparators(shell).charAt(0) : ' '
  const text = typeof value === 'object' ? (value.items.length > 0 ? value.items.join(separator) : undefined) : value
  const rejectsEmpty = operator[0] === ':'
  const isMissing = text === undefined || (rejectsEmpty && text === '')
  if (operator.endsWith('+')) return isMissing ? (value ?? '') : { parts: operand }
  if (!isMissing) return value ?? ''
  if (operator.endsWith('-')) return { parts: operand }
  const word = joinSegments(await expand())
  if (operator.endsWith('?')) {
    const problem = !rejectsEmpty ? 'not set' : shell.isBash ? 'null or not set' : 'not set or null'
    throw new ShellError(`${labelOf(target)}: ${word || `parameter ${problem}`}`, true)
  }
  if (!isIdentifier(target.name) || target.isList)
    throw new ShellError(`$${labelOf(target)}: cannot assign in this way`)
  assign(shell, target, word)
  return getValue(shell, target) ?? ''
}

function slice(
  shell: Shell,
  target: Target,
  value: string | ValueList,
  offset: number,
  length: number | undefined,
): Expansion {
  const negativeLength = () => new ShellError(`${length}: substring expression < 0`)
  if (typeof value === 'string') {
    const text = characters(value)
    const start = offset < 0 ? text.length + offset : offset
    if (start < 0 || start > text.length) return ''
    const end = length === undefined ? text.length : length < 0 ? text.length + length : start + length
    if (end < start) throw negativeLength()
    return sliceCharacters(text, start, end)
  }
  if (length !== undefined && length < 0) throw negativeLength()
  const array = target.isList ? variableOf(shell, target.name) : undefined
  const items = array ? value.items : [shell.name, ...value.items]
  const indices = array?.isAssociative === false ? array.keys().map(Number) : items.map((_, index) => index)
  const start = offset < 0 ? (indices.at(-1) ?? -1) + 1 + offset : offset
  return { ...value, items: items.filter((_, at) => start >= 0 && (indices[at] ?? 0) >= start).slice(0, length) }
}

function transformer(shell: Shell, operator: string): (text: string) => string {
  if (operator === '@Q') return quote
  if (operator === '@E') return decodeAnsiC
  if (operator === '@P') return (text) => decodePrompt(shell, text)
  if (operator === '@L') return (text) => text.toLowerCase()
  return (text) => text.replace(operator === '@U' ? /.+/gs : /^./su, (found) => found.toUpperCase())
}

/** `@A`, `@a`, `@K` and `@k`, which look at the variable and not only at its value. */
function describe(shell: Shell, operator: string, target: Target, value: Value): Expansion {
  const { name } = resolve(shell, target)
  const variable = findVariable(shell, name)
  if (!variable) return ''
  const flags = sortedFlags(variable)
  if (operator === '@a') return typeof value === 'object' ? { ...value, items: value.items.map(() => flags) } : flags
  if (typeof value !== 'object') {
    const text = value === undefined ? '' : quote(value)
    return operator === '@A' ? `${flags && `declare -${flags} `}${name}${text && `=${text}`}` : text
  }
  if (operator === '@A') return printDeclaration(name, variable)
  const array = asArray(variable)
  const items = array.keys().flatMap((key) => [key, (operator === '@K' ? doubleQuote : String)(array.get(key) ?? '')])
  return operator === '@K' ? items.join(' ') + (array.isAssociative ? ' ' : '') : { ...value, items }
}

export function patternSource(segments: readonly Segment[]): string {
  return segments.map(({ kind, text }) => (kind === 'quoted' ? escapePattern(text) : text)).join('')
}

async function patternOperation(
  shell: Shell,
  node: Parameter,
  expand: ExpandOperand,
): Promise<(text: string) => string> {
  const { operator, operand = [], second = [] } = node
  const changesCase = /^[\^,~]/.test(operator)
  const source = patternSource(await expand(operand)) || (changesCase ? '?' : '')
  const ignoreCase = operator[0] === '/' && shell.options.has('nocasematch')
  const pattern = new Pattern(source, { extglob: shell.options.has('extglob'), ignoreCase })
  const replacement = await expand(second)
  const operation = changesCase
    ? (text: string) => changeCase(text, operator, pattern)
    : operator[0] === '/'
      ? (text: string) => replace(text, operator, pattern, (match) => replacementText(shell, replacement, match))
      : (text: string) => removeMatch(text, operator, pattern)
  return (text) => {
    const before = pattern.steps
    const result = operation(text)
    shell.family.pacer.charge(shell.host, (pattern.steps - before) / 1000)
    return result
  }
}

function changeCase(text: string, operator: string, pattern: Pattern): string {
  return text.replace(operator.length === 1 ? /^./su : /./gsu, (char) => {
    const toUpper = operator[0] === '^' || (operator[0] === '~' && char === char.toLowerCase())
    return pattern.matches(char) ? (toUpper ? char.toUpperCase() : char.toLowerCase()) : char
  })
}

function removeMatch(value: string, operator: string, pattern: Pattern): string {
  const text = characters(value)
  const isPrefix = operator[0] === '#'
  const cut = pattern.ends(text, isPrefix ? 0 : text.length, isPrefix ? 1 : -1).at(operator.length === 1 ? 0 : -1)
  return cut === undefined ? value : isPrefix ? sliceCharacters(text, cut) : sliceCharacters(text, 0, cut)
}

/** Since bash 5.2, an unquoted `&` stands for the match. */
function replacementText(shell: Shell, segments: readonly Segment[], match: string): string {
  let result = ''
  for (const { kind, text } of segments) {
    const isLiteral = kind === 'quoted' || !shell.options.has('patsub_replacement')
    for (const piece of isLiteral ? [text] : text.split(/(\\[\\&]|&)/))
      result += isLiteral ? piece : piece === '&' ? match : piece.replace(/^\\([\\&])$/, '$1')
    checkLength(result.length)
  }
  return result
}

function replace(value: string, operator: string, pattern: Pattern, replacement: (match: string) => string): string {
  const text = characters(value)
  if (operator === '/%') {
    const start = pattern.ends(text, text.length, -1).at(-1)
    return start === undefined ? value : sliceCharacters(text, 0, start) + replacement(sliceCharacters(text, start))
  }
  if (pattern.literal === '' && operator !== '/#') return value
  let result = ''
  let copied = 0
  for (let start = 0; start === 0 || (start < text.length && operator !== '/#'); ) {
    const end = pattern.ends(text, start).at(-1)
    if (end !== undefined) {
      result += sliceCharacters(text, copied, start) + replacement(sliceCharacters(text, start, end))
      checkLength(result.length)
      copied = end
      if (operator !== '//') break
    }
    start = Math.max(start + 1, end ?? 0)
  }
  return result + sliceCharacters(text, copied)
}
