// The flag parser of every simulated Go program. Like github.com/spf13/pflag, including its error messages.

export type FlagType = 'map' | 'bool' | 'string' | 'int' | 'uint' | 'float' | 'duration' | 'list' | 'array'

export type FlagSpec = {
  readonly type: FlagType
  readonly short?: string
  /** Width of an integer. Defaults to 64. */
  readonly bits?: 32
  /** As the help shows it: `''`, `false`, `0s`. Also the value when the flag is not given. */
  readonly value?: string
  /** The default shown in the help, if it differs from `value` or the type's default. */
  readonly inHelp?: string
  /** The value of a flag given without one: `--dry-run`. */
  readonly bare?: string
  readonly required?: boolean
  readonly help?: string
  /** What to use instead; help omits deprecated flags. */
  readonly deprecated?: string
  /** Not simulated: the caller rejects any value but the default. */
  readonly unsupported?: boolean
}

export type FlagTable = Readonly<Record<string, FlagSpec>>

type Order = readonly (readonly [name: string, value: string])[]

export class Flags {
  readonly #table: FlagTable
  readonly #given: ReadonlyMap<string, readonly string[]>
  readonly #order: Order

  constructor(table: FlagTable, given: ReadonlyMap<string, readonly string[]>, order: Order) {
    this.#table = table
    this.#given = given
    this.#order = order
  }

  /** The same flags with one more value. */
  with(name: string, value: string): Flags {
    const given = new Map([...this.#given, [name, [...(this.#given.get(name) ?? []), value]]])
    return new Flags(this.#table, given, this.#order)
  }

  /** Only the flags of `table` that `hidden` does not shadow. */
  only(table: FlagTable, hidden: FlagTable): Flags {
    const names = Object.keys(table).filter((name) => !Object.hasOwn(hidden, name))
    const given = new Map(names.flatMap((name) => (this.#given.has(name) ? [[name, this.all(name)] as const] : [])))
    return new Flags(table, given, [])
  }

  /** Whether the flag was given. */
  has(name: string): boolean {
    return this.#given.has(name)
  }

  /** Every given flag with its value, in command-line order. */
  given(): readonly (readonly [name: string, value: string])[] {
    return this.#order
  }

  string(name: string): string {
    return this.#given.get(name)?.at(-1) ?? this.#table[name]?.value ?? ''
  }

  bool(name: string): boolean {
    return parseBool(this.string(name)) === true
  }

  int(name: string): number {
    return Number(this.string(name) || 0)
  }

  float(name: string): number {
    return Number(this.string(name))
  }

  /** A duration in ms. */
  duration(name: string): number {
    return parseDuration(this.string(name)) ?? 0
  }

  /** All values; those of a `list` flag are split at commas outside quotes. */
  all(name: string): readonly string[] {
    const given = this.#given.get(name)
    if (given === undefined) {
      const value = this.#table[name]?.value ?? ''
      return value === '' ? [] : value.split(',')
    }
    return this.#table[name]?.type === 'list' ? given.flatMap(csvFields) : given
  }
}

/** Like pflag's readAsCSV: `a,"b,""c"""` has the fields `a` and `b,"c"`. Unlike it, a stray quote is an ordinary character. */
function csvFields(text: string): string[] {
  if (text === '') return []
  const fields = `${text},`.matchAll(/"((?:[^"]|"")*)",|([^,]*),/g)
  return [...fields].map(([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain)
}

export type ParsedLine = {
  readonly flags: Flags
  readonly args: readonly string[]
  /** How many of `args` came before `--`; -1 without one. */
  readonly dashAt: number
}

export type ParseSettings = {
  /** If false, the first argument ends the flags. */
  readonly interspersed?: boolean
  /** Accept `-name` for `--name`, like Go's flag package. */
  readonly singleDash?: boolean
}

/** Parses flags and arguments, which may be mixed. Throws pflag's errors. Like pflag.FlagSet.Parse. */
export function parseLine(
  words: readonly string[],
  table: FlagTable,
  problem: (message: string) => Error,
  { interspersed = true, singleDash = false }: ParseSettings = {},
): ParsedLine {
  const given = new Map<string, string[]>()
  const order: [string, string][] = []
  const args: string[] = []
  let dashAt = -1
  const reject = (message: string): never => {
    throw problem(message)
  }
  const put = (name: string, value: string): void => {
    const spec = table[name] as FlagSpec
    const wrong = valueProblem(spec, value)
    if (wrong) {
      const shown = spec.short ? `-${spec.short}, --${name}` : `--${name}`
      reject(`invalid argument ${JSON.stringify(value)} for "${shown}" flag: ${wrong}`)
    }
    order.push([name, value])
    const values = given.get(name)
    if (values) values.push(value)
    else given.set(name, [value])
  }
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? ''
    if (word === '--') {
      dashAt = args.length
      args.push(...words.slice(i + 1))
      break
    }
    if (!word.startsWith('-') || word === '-') {
      if (!interspersed) {
        args.push(...words.slice(i))
        break
      }
      args.push(word)
      continue
    }
    const next = (): string | undefined => (i + 1 < words.length ? words[++i] : undefined)
    if (word.startsWith('--')) readLong(word, table, next, put, reject)
    else if (singleDash && Object.hasOwn(table, word.slice(1).split('=')[0] ?? ''))
      readLong(`-${word}`, table, next, put, reject)
    else readShort(word, table, next, put, reject)
  }
  return { flags: new Flags(table, given, order), args, dashAt }
}

type Next = () => string | undefined
type Put = (name: string, value: string) => void
type Reject = (message: string) => never

function readLong(word: string, table: FlagTable, next: Next, put: Put, reject: Reject): void {
  const text = word.slice(2)
  if (text === '' || text.startsWith('-') || text.startsWith('=')) reject(`bad flag syntax: ${word}`)
  const equals = text.indexOf('=')
  const name = equals < 0 ? text : text.slice(0, equals)
  if (!Object.hasOwn(table, name)) reject(`unknown flag: --${name}`)
  const spec = table[name] as FlagSpec
  if (equals >= 0) put(name, text.slice(equals + 1))
  else if (spec.type === 'bool') put(name, 'true')
  else if (spec.bare !== undefined) put(name, spec.bare)
  else put(name, next() ?? reject(`flag needs an argument: --${name}`))
}

function readShort(word: string, table: FlagTable, next: Next, put: Put, reject: Reject): void {
  for (let i = 1; i < word.length; i++) {
    const letter = word[i] ?? ''
    const found = Object.entries(table).find(([, spec]) => spec.short === letter)
    if (!found) return reject(`unknown shorthand flag: '${letter}' in ${word}`)
    const [name, spec] = found
    const rest = word.slice(i + 1)
    if (rest.startsWith('=')) return put(name, rest.slice(1))
    if (spec.type === 'bool') put(name, 'true')
    else if (spec.bare !== undefined) put(name, spec.bare)
    else return put(name, rest !== '' ? rest : (next() ?? reject(`flag needs an argument: '${letter}' in ${word}`)))
  }
}

function valueProblem(spec: FlagSpec, value: string): string | undefined {
  const quoted = JSON.stringify(value)
  switch (spec.type) {
    case 'bool':
      return parseBool(value) === undefined ? `strconv.ParseBool: parsing ${quoted}: invalid syntax` : undefined
    case 'int':
      if (!/^[+-]?\d+$/.test(value)) return `strconv.ParseInt: parsing ${quoted}: invalid syntax`
      return fits(BigInt(value), spec.bits ?? 64)
        ? undefined
        : `strconv.ParseInt: parsing ${quoted}: value out of range`
    case 'uint':
      if (!/^\d+$/.test(value)) return `strconv.ParseUint: parsing ${quoted}: invalid syntax`
      return BigInt(value) >> BigInt(spec.bits ?? 64)
        ? `strconv.ParseUint: parsing ${quoted}: value out of range`
        : undefined
    case 'float':
      return /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(value)
        ? undefined
        : `strconv.ParseFloat: parsing ${quoted}: invalid syntax`
    case 'duration':
      if (parseDuration(value) !== undefined) return undefined
      return `time: ${durationProblem(value)} duration ${quoted}`
    case 'map':
      return /^$|^[^,=]*=[^,=]*(?:,[^,=]*=[^,=]*)*$/.test(value) ? undefined : 'malformed pair, expect string=string'
    default:
      return undefined
  }
}

function fits(value: bigint, bits: number): boolean {
  return BigInt.asIntN(bits, value) === value
}

/** The error at the point where Go stops parsing. */
function durationProblem(text: string): string {
  const [, rest = ''] = /^[+-]?(?:(?:\d+\.?\d*|\.\d+)(?:ns|us|µs|ms|s|m|h))*(.*)$/.exec(text) ?? []
  const [, amount = '', unit = ''] = /^(\d*\.?\d*)([^\d.]*)/.exec(rest) ?? []
  if (!/\d/.test(amount)) return 'invalid'
  return unit === '' ? 'missing unit in' : `unknown unit ${JSON.stringify(unit)} in`
}

/** Like strconv.ParseBool. */
export function parseBool(text: string): boolean | undefined {
  if (['1', 't', 'T', 'TRUE', 'true', 'True'].includes(text)) return true
  return ['0', 'f', 'F', 'FALSE', 'false', 'False'].includes(text) ? false : undefined
}

const unitMs: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
}

/** A Go duration (`1h30m`, `0`) in ms. Like time.ParseDuration. */
export function parseDuration(text: string): number | undefined {
  const [, sign = '', body = ''] = /^([+-]?)(.*)$/.exec(text) ?? []
  if (body === '0') return 0
  if (!/^(\d+(\.\d*)?(ns|us|µs|ms|s|m|h)|\.\d+(ns|us|µs|ms|s|m|h))+$/.test(body)) return undefined
  let ms = 0
  for (const [, amount = '', unit = ''] of body.matchAll(/([\d.]+)(ns|us|µs|ms|s|m|h)/g))
    ms += Number(amount) * (unitMs[unit] ?? 0)
  return sign === '-' ? -ms : ms
}

/** Parses a `map` value: `a=b,c=d`. */
export function parsePairs(text: string): Readonly<Record<string, string>> {
  const parts = text.split(',').filter((part) => part !== '')
  return Object.fromEntries(parts.map((part) => [part.slice(0, part.indexOf('=')), part.slice(part.indexOf('=') + 1)]))
}

/** The missing required flags. Like cobra's ValidateRequiredFlags. */
export function missingFlags(table: FlagTable, flags: Flags): string[] {
  return Object.keys(table)
    .filter((name) => table[name]?.required && !flags.has(name))
    .sort()
}

/** The unsupported flags that were given a value other than their default. */
export function unsupportedFlags(table: FlagTable, flags: Flags): string[] {
  return flags
    .given()
    .filter(([name, value]) => table[name]?.unsupported && !isDefault(table[name], value))
    .map(([name]) => name)
}

function isDefault({ type, value = '' }: FlagSpec, given: string): boolean {
  if (type === 'bool') return parseBool(given) === (value === 'true')
  return type === 'duration' ? parseDuration(given) === parseDuration(value || '0') : given === value
}
