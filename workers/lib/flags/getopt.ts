// The option parser of every simulated C program and shell builtin. Like GNU getopt_long.
import { notSupported } from '../../apimachinery/not-supported.ts'

/**
 * Each list is a space-separated string of options. `|` joins aliases, a trailing `=` requires a value, and `=?` allows
 * an attached one.
 *
 * @example
 * const options = getopt(args, { flags: 'n|lines= q|quiet color=?', harmless: 'no-pager', unsupported: 'z' })
 * options.get('lines') // the same as options.get('n')
 */
export type OptionSpec = {
  readonly flags?: string
  /** Accepted without effect, because the result is the same either way. */
  readonly harmless?: string
  /** Options of the real program that are rejected as not supported. */
  readonly unsupported?: string
  /** The first operand ends the options, as for programs that run another command. */
  readonly stopAtOperand?: boolean
  /** The option that `-NUMBER` sets, as in `head -5`; or 'operand' if it is a negative number. */
  readonly numeric?: string
  /** Long options may start with one dash, like getopt_long_only. */
  readonly singleDash?: boolean
}

/** An invalid command line. The message does not include the program name. */
export class OptionError extends Error {
  /** The option as typed, with its dashes. */
  readonly option: string

  constructor(message: string, option: string) {
    super(message)
    this.option = option
  }
}

type Definition = {
  readonly name: string
  readonly value: 'none' | 'required' | 'optional'
  readonly supported: boolean
}
type Definitions = ReadonlyMap<string, Definition>

export class Options {
  readonly operands: string[] = []
  /** Options in command-line order, each under the first of its aliases. */
  readonly given: (readonly [name: string, value: string])[] = []
  readonly #definitions: Definitions

  constructor(definitions: Definitions) {
    this.#definitions = definitions
  }

  /** Whether any of the options was given. */
  has(...names: string[]): boolean {
    return this.last(...names) !== undefined
  }

  /** The last value of an option; '' if it was given without one. */
  get(name: string): string | undefined {
    return this.all(name).at(-1)
  }

  all(name: string): string[] {
    const canonical = this.#definitions.get(name)?.name
    return this.given.filter(([other]) => other === canonical).map(([, value]) => value)
  }

  /** Which of several mutually overriding options came last. */
  last<Name extends string>(...names: Name[]): Name | undefined {
    for (let i = this.given.length - 1; i >= 0; i--) {
      const found = names.find((name) => this.#definitions.get(name)?.name === this.given[i]?.[0])
      if (found !== undefined) return found
    }
    return undefined
  }
}

const compiled = new WeakMap<OptionSpec, Definitions>()

function definitionsOf(spec: OptionSpec): Definitions {
  const cached = compiled.get(spec)
  if (cached) return cached
  const definitions = new Map<string, Definition>()
  for (const list of ['unsupported', 'harmless', 'flags'] as const) {
    for (const entry of spec[list]?.match(/\S+/g) ?? []) {
      const aliases = entry.replace(/=\??$/, '').split('|')
      const value = entry.endsWith('=?') ? 'optional' : entry.endsWith('=') ? 'required' : 'none'
      const definition: Definition = { name: aliases[0] ?? '', value, supported: list !== 'unsupported' }
      for (const alias of aliases) definitions.set(alias, definition)
    }
  }
  compiled.set(spec, definitions)
  return definitions
}

/**
 * Parses a command line or throws an OptionError. Unlike getopt_long, long options cannot be abbreviated: a real option
 * that is missing from the spec could be taken for the abbreviation of another.
 */
export function getopt(args: readonly string[], spec: OptionSpec): Options {
  const definitions = definitionsOf(spec)
  const options = new Options(definitions)
  const find = (name: string, typed: string, unknown: string): Definition => {
    const definition = definitions.get(name)
    if (!definition) throw new OptionError(unknown, typed)
    if (!definition.supported) throw new OptionError(notSupported(`option '${typed}'`), typed)
    return definition
  }
  let ended = false
  for (let i = 0; i < args.length; i++) {
    const word = args[i] ?? ''
    if (ended || !word.startsWith('-') || word === '-' || (spec.numeric === 'operand' && /^-[\d.]/.test(word))) {
      options.operands.push(word)
      ended ||= spec.stopAtOperand === true
      continue
    }
    const [typed = ''] = word.split('=', 1)
    const name = typed.replace(/^--?/, '')
    if (word === '--') ended = true
    else if (
      word.startsWith('--') ||
      (spec.singleDash && name.length > 1 && (definitions.has(name) || !definitions.has(name.charAt(0))))
    ) {
      const definition = find(name.length > 1 ? name : '', typed, `unrecognized option '${word}'`)
      const attached = typed === word ? undefined : word.slice(typed.length + 1)
      if (attached !== undefined && definition.value === 'none')
        throw new OptionError(`option '${typed}' doesn't allow an argument`, typed)
      const value = attached ?? (definition.value === 'required' ? args[++i] : '')
      if (value === undefined) throw new OptionError(`option '${typed}' requires an argument`, typed)
      options.given.push([definition.name, value])
    } else {
      for (let at = 1; at < word.length; at++) {
        const numeric = definitions.get(spec.numeric ?? '')
        const digits = numeric && /^\d+/.exec(word.slice(at))?.[0]
        if (numeric && digits) {
          options.given.push([numeric.name, digits])
          at += digits.length - 1
          continue
        }
        const letter = word.charAt(at)
        const definition = find(letter, `-${letter}`, `invalid option -- '${letter}'`)
        const value =
          definition.value === 'none' ? '' : word.slice(at + 1) || (definition.value === 'required' ? args[++i] : '')
        if (value === undefined) throw new OptionError(`option requires an argument -- '${letter}'`, `-${letter}`)
        options.given.push([definition.name, value])
        if (definition.value !== 'none') break
      }
    }
  }
  return options
}
