// Ruby's values, and the methods of the built-in ones.
import { RubyError, unsupported } from './ruby-error.ts'

/** A symbol is a string, and a range is the array of its integers. */
export type Value = null | boolean | number | string | Value[] | Map<Value, Value> | RubyObject
export type Block = (...args: Value[]) => Value
export type Call = {
  readonly name: string
  readonly line: number
  readonly args: readonly Value[]
  readonly block: Block | undefined
}

/** An object of Vagrant's. `respond` returns undefined for a method that it does not have. */
export type RubyObject = { readonly label: string; respond(call: Call): Value | undefined }

const maxItems = 10_000
const maxTextLength = 1_000_000

export function isTruthy(value: Value | undefined): boolean {
  return value !== null && value !== false && value !== undefined
}

export function textOf(value: Value | undefined): string {
  if (value === null || value === undefined) return ''
  if (Array.isArray(value))
    return `[${value.map((item) => (typeof item === 'string' ? `"${item}"` : textOf(item))).join(', ')}]`
  if (value instanceof Map) return `{${[...value].map((pair) => pair.map(textOf).join('=>')).join(', ')}}`
  return typeof value === 'object' ? value.label : `${value}`
}

export function checkSize<T extends Value>(value: T, line: number): T {
  if (typeof value === 'string' ? value.length > maxTextLength : Array.isArray(value) && value.length > maxItems)
    throw new RubyError(
      line,
      `the limits are ${maxItems} items in an array and ${maxTextLength} characters in a string`,
    )
  return value
}

function classOf(value: Value | undefined): string {
  if (value === null || value === undefined) return 'nil'
  if (Array.isArray(value)) return 'Array'
  if (value instanceof Map) return 'Hash'
  return typeof value === 'object'
    ? value.label
    : typeof value === 'number'
      ? 'Integer'
      : typeof value === 'string'
        ? 'String'
        : `${value}`
}

export function callMethod(receiver: Value, call: Call): Value {
  const { name, line, args } = call
  const isEqual = () => classOf(receiver) === classOf(args[0]) && textOf(receiver) === textOf(args[0])
  if (name === '==' || name === '!=') return isEqual() === (name === '==')
  if (name === '!') return !isTruthy(receiver)
  if (name === 'nil?') return receiver === null
  if (name === 'to_s') return textOf(receiver)
  if (name === 'freeze') return receiver
  const result = builtIn(receiver, call)
  if (result !== undefined) return checkSize(result, line)
  if (receiver === null) throw new RubyError(line, `undefined method '${name}' for nil`)
  return unsupported(line, `${classOf(receiver)}.${name.replace(/(?<=\w)=$/, '')}`)
}

function builtIn(receiver: Value, call: Call): Value | undefined {
  if (typeof receiver === 'number') return integerMethod(receiver, call)
  if (typeof receiver === 'string') return stringMethod(receiver, call)
  if (Array.isArray(receiver)) return arrayMethod(receiver, call)
  if (receiver instanceof Map) return hashMethod(receiver, call)
  if (receiver === null) return call.name === 'to_i' ? 0 : undefined
  return typeof receiver === 'object' ? receiver.respond(call) : undefined
}

/** Calls the entry of `methods` that the call names. */
function dispatch({ name }: Call, methods: Readonly<Record<string, () => Value | undefined>>): Value | undefined {
  const [, method] = Object.entries(methods).find(([names]) => names.split(' ').includes(name)) ?? []
  return method?.()
}

function argument<T extends 'Integer' | 'String'>(
  { args: [value], line }: Call,
  type: T,
): T extends 'Integer' ? number : string {
  if (classOf(value) !== type) throw new RubyError(line, `no implicit conversion of ${classOf(value)} into ${type}`)
  return value as T extends 'Integer' ? number : string
}

function range(from: number, to: number, line: number): number[] {
  return checkSize(
    Array.from({ length: Math.min(to - from + 1, maxItems + 1) }, (_, at) => from + at),
    line,
  )
}

function integerMethod(value: number, call: Call): Value | undefined {
  const other = () => argument(call, 'Integer')
  const quotient = (): number => {
    if (other() === 0) throw new RubyError(call.line, 'divided by 0')
    return Math.floor(value / other())
  }
  const each = (items: number[]) => (call.block ? arrayMethod(items, { ...call, name: 'each' }) : items)
  return dispatch(call, {
    '+': () => value + other(),
    '-': () => value - other(),
    '*': () => value * other(),
    '/': quotient,
    '%': () => value - quotient() * other(),
    '<': () => value < other(),
    '<=': () => value <= other(),
    '>': () => value > other(),
    '>=': () => value >= other(),
    '..': () => range(value, other(), call.line),
    '...': () => range(value, other() - 1, call.line),
    to_i: () => value,
    times: () => each(range(0, value - 1, call.line)),
    upto: () => each(range(value, other(), call.line)),
  })
}

/** `%d`, `%02d` and `%s`. */
export function format(template: string, values: readonly Value[], line: number): string {
  let next = 0
  return template.replace(/%(0?)(\d{0,2})(.?)/g, (all, zero: string, width: string, verb: string) => {
    if (verb === '%') return verb
    if (verb !== 'd' && verb !== 's') unsupported(line, `the format ${all}`)
    if (next >= values.length) throw new RubyError(line, 'too few arguments')
    return textOf(values[next++]).padStart(Number(width), zero || ' ')
  })
}

function stringMethod(value: string, call: Call): Value | undefined {
  const other = () => argument(call, 'String')
  const [first = null] = call.args
  return dispatch(call, {
    '+': () => value + other(),
    '%': () => format(value, Array.isArray(first) ? first : [first], call.line),
    '[]': () => {
      if (!Array.isArray(first) || first.length === 0 || call.args.length > 1) return undefined
      return first.map((at) => value.charAt(Number(at))).join('')
    },
    to_i: () => Number.parseInt(value, 10) || 0,
    to_sym: () => value,
    upcase: () => value.toUpperCase(),
    downcase: () => value.toLowerCase(),
    strip: () => value.trim(),
    split: () => (first === null || first === ' ' ? (value.match(/\S+/g)?.slice() ?? []) : value.split(other())),
    'length size': () => value.length,
    'empty?': () => value === '',
    'include?': () => value.includes(other()),
    'start_with?': () => value.startsWith(other()),
  })
}

function arrayMethod(items: Value[], call: Call): Value | undefined {
  const { block, args } = call
  const [first = null] = args
  return dispatch(call, {
    '[]': () => items.at(argument(call, 'Integer')) ?? null,
    '+': () => (Array.isArray(first) ? [...items, ...first] : undefined),
    '<< push': () => {
      items.push(...args)
      return items
    },
    'each each_with_index': () => {
      for (const [index, item] of block ? items.entries() : []) block?.(item, ...(call.name === 'each' ? [] : [index]))
      return block && items
    },
    'map collect': () => block && items.map((item) => block(item)),
    join: () => items.map(textOf).join(textOf(first)),
    first: () => (args.length === 0 ? (items[0] ?? null) : undefined),
    last: () => (args.length === 0 ? (items.at(-1) ?? null) : undefined),
    reverse: () => items.toReversed(),
    to_a: () => items,
    'length size': () => items.length,
    'empty?': () => items.length === 0,
    'include?': () => items.includes(first),
  })
}

function hashMethod(hash: Map<Value, Value>, call: Call): Value | undefined {
  const [key = null, second] = call.args
  return dispatch(call, {
    '[]': () => hash.get(key) ?? null,
    '[]=': () => hash.set(key, second ?? null),
    fetch: () => {
      if (!hash.has(key) && second === undefined) throw new RubyError(call.line, `key not found: ${textOf(key)}`)
      return hash.has(key) ? hash.get(key) : second
    },
    'key? has_key? include?': () => hash.has(key),
    keys: () => [...hash.keys()],
    values: () => [...hash.values()],
    'each each_pair map length size': () => arrayMethod([...hash], { ...call, name: call.name.replace('_pair', '') }),
  })
}
