// Validates constant format strings. Like the validator of cel-go/ext/formatting.go.
import type { ASTNode } from '@marcbachmann/cel-js'
import { placeOf, typeOf } from './compile-error.ts'
import type { Mistake } from './syntax-error.ts'

/** The types that a clause accepts, and its error message. */
type Clause = { readonly takes: readonly string[]; readonly message: string }

const whole = ['int', 'uint']
const hexadecimal: Clause = {
  takes: [...whole, 'bytes', 'string'],
  message: 'only integers, byte buffers, and strings can be formatted as hex',
}
const clauses: Readonly<Record<string, Clause>> = {
  s: {
    takes: [...whole, 'string', 'bool', 'bytes', 'double', 'null', 'map', 'list', 'type', 'duration', 'timestamp'],
    message:
      'string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps',
  },
  d: { takes: whole, message: 'decimal clause can only be used on integers' },
  // Infinity and NaN are passed as strings.
  f: { takes: ['double', 'string'], message: 'fixed-point clause can only be used on doubles' },
  e: { takes: ['double', 'string'], message: 'scientific clause can only be used on doubles' },
  b: { takes: [...whole, 'bool'], message: 'only integers and bools can be formatted as binary' },
  o: { takes: whole, message: 'octal clause can only be used on integers' },
  x: hexadecimal,
  X: hexadecimal,
}

/** The first error in `text.format(values)`, if both are literals. */
export function formatMistake(call: ASTNode, text: ASTNode, values: ASTNode | undefined): readonly Mistake[] {
  if (text.op !== 'value' || typeof text.args !== 'string' || values?.op !== 'list') return []
  const wrong = (message: string, node = call) => [{ message, offset: placeOf(node) }]
  let next = 0
  for (const [all, verb = ''] of text.args.matchAll(/%(?:\.\d+)?(.?)/gsu)) {
    if (verb === '%' && all === '%%') continue
    const value = values.args[next]
    if (value === undefined && verb !== '') return wrong(`index ${next} out of range`)
    if (value === undefined || verb === '') return wrong('unexpected end of string')
    next++
    const clause = clauses[verb]
    if (clause === undefined)
      return wrong(`could not parse formatting clause: unrecognized formatting clause ${JSON.stringify(verb)}`)
    const type = typeOf(value).replace(/^(map|list|type)\(.*/s, '$1')
    if (type === 'dyn' || clause.takes.includes(type)) continue
    const given = type === 'null' ? 'null_type' : type
    return wrong(`error during formatting: ${clause.message}, was given ${given}`, value)
  }
  const given = values.args.length
  return given > next ? wrong(`too many arguments supplied to string.format (expected ${next}, got ${given})`) : []
}
