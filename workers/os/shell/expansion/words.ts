// Word expansion, in the order of POSIX: braces, tilde, substitutions, field splitting and pathnames.
import { findUser } from '../../users/accounts.ts'
import { substituteCommand, substituteProcess } from '../execution/substitution.ts'
import { checkLength, checkWordCount, ShellError } from '../state/errors.ts'
import type { Shell } from '../state/shell.ts'
import type { ArrayItem, Parameter, Part, Word } from '../syntax/ast.ts'
import { Parser } from '../syntax/parser.ts'
import { ParseError } from '../syntax/scanner.ts'
import { expandBraces } from './braces.ts'
import { fieldSeparators, joinSegments, type Segment, splitFields } from './fields.ts'
import { glob } from './glob.ts'
import { expandParameter, patternSource, type ValueList } from './parameters.ts'
import { type ArrayEntry, arithmetic } from './variable-access.ts'

/** `operand` is the unquoted word of `${name:-word}`, whose text is split like the value would be. */
type Quoting = 'none' | 'operand' | 'double'

const charactersPerCommand = 2000

class WordExpansion {
  readonly segments: Segment[] = []
  readonly #shell: Shell
  readonly #makesFields: boolean
  #length = 0

  constructor(shell: Shell, makesFields: boolean) {
    this.#shell = shell
    this.#makesFields = makesFields
  }

  /** Returns whether the parts include "$@", which yields no field when there are no arguments. */
  async add(parts: readonly Part[], quoting: Quoting): Promise<boolean> {
    const shell = this.#shell
    const isQuoted = quoting === 'double'
    let hasList = false
    for (const part of parts) {
      switch (part.type) {
        case 'text':
          this.#push(isQuoted || part.quoted ? 'quoted' : quoting === 'operand' ? 'expanded' : 'literal', part.text)
          break
        case 'quotes':
          if (await this.add(part.parts, 'double')) hasList = true
          else this.#push('quoted', '')
          break
        case 'parameter':
          hasList = (await this.#parameter(part, isQuoted)) || hasList
          break
        case 'arithmetic':
          this.#value(`${arithmetic(shell, await expandQuoted(shell, part.parts))}`, isQuoted)
          break
        case 'command':
        case 'backquotes':
          this.#value(await substituteCommand(shell, part.type === 'command' ? part.body : part.source), isQuoted)
          break
        case 'process':
          this.#push('quoted', await substituteProcess(shell, part.direction, part.body))
          break
        case 'bad-substitution':
          throw new ShellError(
            {
              bash: `${part.source}: bad substitution`,
              ash: 'syntax error: bad substitution',
              dash: 'Bad substitution',
            }[shell.dialect],
          )
      }
    }
    return hasList
  }

  async #parameter(parameter: Parameter, isQuoted: boolean): Promise<boolean> {
    const shell = this.#shell
    const result = await expandParameter(shell, parameter, isQuoted, (parts, isInQuotes) =>
      isInQuotes ? segmentsOf(shell, parts, 'double') : expandSegments(shell, parts),
    )
    if (typeof result === 'string') this.#value(result, isQuoted)
    else if ('items' in result) return this.#list(result, isQuoted)
    else await this.add(isQuoted ? result.parts : withTilde(shell, result.parts), isQuoted ? 'double' : 'operand')
    return false
  }

  #list({ items, isJoined }: ValueList, isQuoted: boolean): boolean {
    const separator = fieldSeparators(this.#shell).charAt(0)
    checkLength(items.reduce((sum, item) => sum + item.length, this.#length))
    this.#shell.family.pacer.charge(this.#shell.host, items.length / 50)
    if (!this.#makesFields || (isQuoted ? isJoined : separator !== '')) {
      this.#value(items.join(isJoined || this.#makesFields ? separator : ' '), isQuoted)
      return false
    }
    checkWordCount(items.length + this.segments.length / 2)
    for (const [index, item] of items.entries()) {
      if (index > 0) this.#push('break', '')
      this.#push(isQuoted ? 'quoted' : 'expanded', item)
    }
    return true
  }

  #value(text: string, isQuoted: boolean): void {
    if (text !== '') this.#push(isQuoted ? 'quoted' : 'expanded', text)
  }

  #push(kind: Segment['kind'], text: string): void {
    this.#length += text.length
    checkLength(this.#length)
    if (text.length > charactersPerCommand)
      this.#shell.family.pacer.charge(this.#shell.host, text.length / charactersPerCommand)
    this.segments.push({ kind, text })
  }
}

function homeOf(shell: Shell, user: string): string | undefined {
  if (user === '+' || user === '-') return shell.variables.text(user === '+' ? 'PWD' : 'OLDPWD')
  if (user !== '') return /^\d/.test(user) ? undefined : findUser(shell.fs, user)?.home
  return shell.variables.text('HOME') ?? findUser(shell.fs, shell.fs.credentials.uid)?.home
}

/** In the value of an assignment, a tilde also counts after a colon. `prefixLength` skips `name=`. */
function withTilde(shell: Shell, parts: readonly Part[], isAssignment = false, prefixLength = 0): readonly Part[] {
  const hasTilde = (part: Part) => part.type === 'text' && !part.quoted && part.text.includes('~')
  if (!parts.some(hasTilde)) return parts
  return parts.flatMap((part, index): Part[] => {
    if (part.type !== 'text' || !hasTilde(part)) return [part]
    const pieces: Part[] = []
    let copied = 0
    for (const { 0: prefix, index: at } of part.text.matchAll(/~[^/:]*/g)) {
      const startsPath = (index === 0 && at === prefixLength) || (isAssignment && part.text[at - 1] === ':')
      const isComplete = at + prefix.length < part.text.length || index === parts.length - 1
      const home = startsPath && isComplete ? homeOf(shell, prefix.slice(1)) : undefined
      if (home === undefined) continue
      if (at > copied) pieces.push({ ...part, text: part.text.slice(copied, at) })
      pieces.push({ type: 'text', text: home, quoted: true })
      copied = at + prefix.length
    }
    return [...pieces, { ...part, text: part.text.slice(copied) }]
  })
}

async function segmentsOf(shell: Shell, parts: readonly Part[], quoting: Quoting): Promise<Segment[]> {
  const expansion = new WordExpansion(shell, false)
  await expansion.add(parts, quoting)
  return expansion.segments
}

/** Without field splitting and pathname expansion. */
export function expandSegments(shell: Shell, parts: readonly Part[]): Promise<Segment[]> {
  return segmentsOf(shell, withTilde(shell, parts), 'none')
}

export async function expandText(shell: Shell, word: Word): Promise<string> {
  return joinSegments(await expandSegments(shell, word.parts))
}

export async function expandPattern(shell: Shell, word: Word): Promise<string> {
  return patternSource(await expandSegments(shell, word.parts))
}

/** As if in double quotes. */
export async function expandQuoted(shell: Shell, parts: readonly Part[]): Promise<string> {
  return joinSegments(await segmentsOf(shell, parts, 'double'))
}

/** The body of a here-document, or a prompt. */
export async function expandDocument(shell: Shell, text: string): Promise<string> {
  try {
    return await expandQuoted(shell, new Parser(text, { ...shell.parserOptions, firstLine: shell.line }).hereDocument())
  } catch (error) {
    throw error instanceof ParseError ? new ShellError(error.message) : error
  }
}

export async function expandAssignedValue(shell: Shell, word: Word): Promise<string> {
  return joinSegments(await segmentsOf(shell, withTilde(shell, word.parts, true), 'none'))
}

export async function expandArrayItems(shell: Shell, items: readonly ArrayItem[]): Promise<ArrayEntry[]> {
  const entries: ArrayEntry[] = []
  for (const { key, append, value } of items) {
    if (key) entries.push({ key: await expandText(shell, key), append, value: await expandAssignedValue(shell, value) })
    else for (const field of await expandWords(shell, [value])) checkWordCount(entries.push({ value: field }))
  }
  return entries
}

export async function expandWords(shell: Shell, words: readonly Word[]): Promise<string[]> {
  const fields: string[] = []
  let length = 0
  for (const word of words) {
    if (/^[\w./:=,+-]+$/.test(word.raw)) {
      fields.push(word.raw)
      continue
    }
    const prefixLength = (shell.isBash && /^[A-Za-z_]\w*=/.exec(word.raw)?.[0].length) || 0
    for (const parts of shell.options.has('braceexpand') ? expandBraces(word.parts) : [word.parts]) {
      const expansion = new WordExpansion(shell, true)
      await expansion.add(withTilde(shell, parts, prefixLength > 0, prefixLength), 'none')
      for (const segments of splitFields(expansion.segments, fieldSeparators(shell)))
        for (const field of expandPathname(shell, segments)) {
          length += field.length
          checkLength(length)
          checkWordCount(fields.push(field))
        }
    }
  }
  if (fields.length > 50) shell.family.pacer.charge(shell.host, fields.length / 10)
  return fields
}

function expandPathname(shell: Shell, segments: readonly Segment[]): readonly string[] {
  const { options } = shell
  const text = joinSegments(segments)
  const isPattern =
    !options.has('noglob') && text !== '[' && segments.some((one) => one.kind !== 'quoted' && /[*?[(]/.test(one.text))
  const paths = isPattern ? glob(shell.fs, patternSource(segments), options) : undefined
  if (paths?.length === 0 && options.has('failglob')) throw new ShellError(`no match: ${text}`)
  return paths && (paths.length > 0 || options.has('nullglob')) ? paths : [text]
}
