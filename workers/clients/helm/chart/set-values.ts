// The syntax of --set: `a.b[0].c=x,d={e,f}`. Like helm/pkg/strvals.
import { typeName } from '#workers/lib/go-template/values.ts'
import { fail } from '../errors.ts'
import { fromJson, get, isMap, put, type Values } from './values.ts'

const maxIndex = 65_536
const maxNesting = 30

/** `typed` is --set, and a function converts each value, as for --set-string and --set-file. */
export type SetMode = 'typed' | 'json' | 'literal' | ((text: string) => unknown)

/** Applies one flag's assignments to `values`. */
export function setValues(values: Values, text: string, mode: SetMode): void {
  let at = 0
  /** Reads up to one of `stops` and consumes it. The stop is '' at the end. */
  const until = (stops: string): readonly [word: string, stop: string] => {
    let word = ''
    while (at < text.length) {
      const character = text.charAt(at++)
      if (stops.includes(character)) return [word, character]
      word += character === '\\' && mode !== 'literal' ? text.charAt(at++) : character
    }
    return [word, '']
  }
  const convert = typeof mode === 'function' ? mode : typedValue
  const readValue = (): unknown => {
    if (mode === 'literal') return until('')[0]
    if (mode === 'json') {
      const [value, end] = jsonPrefix(text, at)
      at = end + 1
      return value
    }
    if (text[at] !== '{') return convert(until(',')[0])
    at++
    const items: unknown[] = []
    for (let stop = ','; stop === ','; ) {
      const [word, found] = until(',}')
      if (found === '') fail("list must terminate with '}'")
      items.push(convert(word))
      stop = found
    }
    if (text[at] === ',') at++
    return items
  }
  while (at < text.length) {
    const path: (string | number)[] = []
    for (let stop = '.'; stop !== '='; ) {
      const [key, found] = until(mode === 'literal' ? '=[.' : '=[,.')
      if (found === '') fail(`key "${key}" has no value`)
      if (found === ',') fail(`key "${key}" has no value (cannot end with ,)`)
      path.push(key)
      for (stop = found; stop === '['; stop = text.charAt(at++)) path.push(listIndex(until(']')[0]))
      if (stop !== '.' && stop !== '=') fail(`unexpected data at end of array index: "${stop}"`)
      if (path.length > maxNesting)
        fail(`value name nested level is greater than maximum supported nested level of ${maxNesting}`)
    }
    const value = readValue()
    const empty = path.indexOf('')
    if (empty > 0) fail(`key map "${path[empty - 1]}" has no value`)
    if (empty < 0) assign(values, path, value)
  }
}

function listIndex(text: string): number {
  if (!/^-?\d+$/.test(text)) fail(`error parsing index: strconv.Atoi: parsing "${text}": invalid syntax`)
  const index = Number(text)
  if (index < 0) fail(`negative ${index} index not allowed`)
  if (index > maxIndex) fail(`index of ${index} is greater than maximum supported index of ${maxIndex}`)
  return index
}

function assign(target: unknown, [step, ...rest]: readonly (string | number)[], value: unknown): unknown {
  if (step === undefined) return value
  if (typeof step === 'string') {
    const map = isMap(target) ? target : {}
    const before = get(map, step)
    if (before !== undefined && rest.length > 0) checkContainer(before, typeof rest[0] === 'number')
    return put(map, step, assign(before, rest, value))
  }
  const list: unknown[] = Array.isArray(target) ? target : []
  while (list.length <= step) list.push(null)
  list[step] = assign(list[step], rest, value)
  return list
}

/** A key that an earlier flag or file has set cannot turn into a map or a list. */
function checkContainer(value: unknown, isList: boolean): void {
  if (isList ? Array.isArray(value) : isMap(value)) return
  const type = value === null ? 'nil' : typeName(value)
  const wanted = isList ? '[]interface {}' : 'map[string]interface {}'
  fail(`unable to parse key: interface conversion: interface {} is ${type}, not ${wanted}`)
}

/** Decimals and numbers with a leading zero stay strings. */
function typedValue(text: string): unknown {
  const lower = text.toLowerCase()
  if (lower === 'true' || lower === 'false') return lower === 'true'
  if (lower === 'null') return null
  return /^(0|[1-9]\d*|[-+]\d+)$/.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : text
}

/** The JSON value at `from`, which ends at a comma outside of brackets and strings, and that position. */
function jsonPrefix(text: string, from: number): readonly [unknown, number] {
  let [depth, end] = [0, text.length]
  for (const { 0: token, index } of text.slice(from).matchAll(/"(?:[^"\\]|\\.)*"|[[\]{},]/g)) {
    if (token === '[' || token === '{') depth++
    else if (token === ']' || token === '}') depth--
    else if (token === ',' && depth === 0) {
      end = from + index
      break
    }
  }
  const json = text.slice(from, end).trim()
  try {
    return [json === '' ? null : fromJson(JSON.parse(json)), end]
  } catch {
    return fail(`invalid JSON: ${json}`)
  }
}
