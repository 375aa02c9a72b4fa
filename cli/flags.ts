// Command-line flags on top of util.parseArgs, with checked numbers and errors that name the flag.
import { parseArgs } from 'node:util'

/** A mistake on the command line: exit code 2. */
export class UsageError extends Error {}

/** An operand that cannot be read. The usage text would only push the message out of sight. */
export class OperandError extends UsageError {}

/** `false` declares a switch. A string declares a flag with a value and is its default. One letter is a short flag. */
export type FlagDefaults = Readonly<Record<string, string | false>>

export class Flags {
  readonly operands: string[] = []
  readonly #defaults: FlagDefaults
  readonly #values = new Map<string, string[]>()

  /** `optionalValues` are the switches that also accept `--name=VALUE`. */
  constructor(args: readonly string[], defaults: FlagDefaults, optionalValues: readonly string[] = []) {
    this.#defaults = defaults
    const options = Object.fromEntries(
      Object.entries(defaults).map(([name, value]) => [
        name,
        { type: value === false ? 'boolean' : 'string' } as const,
      ]),
    )
    // Strict mode would reject `--seed -1`.
    for (const token of parseArgs({ args: [...args], options, strict: false, tokens: true }).tokens) {
      if (token.kind === 'positional') this.operands.push(token.value)
      if (token.kind !== 'option') continue
      const { name, rawName, value, inlineValue } = token
      if (!Object.hasOwn(defaults, name)) throw new UsageError(`unknown flag ${rawName}`)
      if (defaults[name] === false) {
        if (value !== undefined && value !== 'true' && !optionalValues.includes(name))
          throw new UsageError(`${rawName} takes no value`)
      } else if (value === undefined || (!inlineValue && value.startsWith('--')))
        throw new UsageError(`${rawName} needs a value`)
      // parseArgs keeps the equals sign of `-o=json`.
      const text = name.length === 1 ? value?.replace(/^=/, '') : value
      this.#values.set(name, [...(this.#values.get(name) ?? []), text ?? ''])
    }
  }

  has(name: string): boolean {
    return this.#values.has(name)
  }

  text(name: string): string {
    return this.#values.get(name)?.at(-1) ?? (this.#defaults[name] || '')
  }

  /** The values of a flag that may be repeated or separated by commas. */
  list(name: string): string[] {
    return (this.#values.get(name) ?? []).flatMap((value) => value.split(','))
  }

  /** NaN unless the value is a number. */
  number(name: string): number {
    return this.text(name).trim() === '' ? Number.NaN : Number(this.text(name))
  }

  integer(name: string, min?: number, max?: number): number {
    const value = this.number(name)
    if (Number.isSafeInteger(value) && value >= (min ?? value) && value <= (max ?? value)) return value
    const range = min === undefined ? '' : max === undefined ? ` of at least ${min}` : ` from ${min} to ${max}`
    return this.reject(name, `an integer${range}`)
  }

  choice<const T extends string>(name: string, choices: readonly T[]): T {
    return choices.find((choice) => choice === this.text(name)) ?? this.reject(name, `one of ${choices.join(', ')}`)
  }

  reject(name: string, expected: string): never {
    throw new UsageError(`${name.length === 1 ? '-' : '--'}${name} must be ${expected}, got "${this.text(name)}"`)
  }
}

/** Runs a check of flag values and turns its error into a usage error. */
export function asUsage<T>(check: () => T): T {
  try {
    return check()
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error))
  }
}
