// The package `util`, with the inspector of Node.js in place of its older one.
import library from 'util/util.js'
import { format, inspector } from '../core/console.ts'
import { defineLazily, missingMembers } from '../core/system.ts'
import { loadUnit } from '../core/units.ts'

type AnyFunction = (...args: never[]) => unknown

const custom = Symbol.for('nodejs.util.promisify.custom')

function promisify(original: AnyFunction): unknown {
  if (original === setTimeout) return loadUnit('node:timers/promises')['setTimeout']
  return Object(original)[custom] ?? library.promisify(original)
}

function isDeepStrictEqual(a: unknown, b: unknown): boolean {
  try {
    loadUnit<{ deepStrictEqual(a: unknown, b: unknown): void }>('node:assert').deepStrictEqual(a, b)
    return true
  } catch {
    return false
  }
}

const util = {
  ...library,
  ...missingMembers('util', 'getSystemErrorName parseArgs parseEnv stripVTControlCharacters styleText'),
  format,
  isDeepStrictEqual,
  promisify: Object.assign(promisify, { custom }),
  inspect: Object.assign((...args: [unknown]): string => inspector().inspect(...args), {
    custom: Symbol.for('nodejs.util.inspect.custom'),
  }),
  formatWithOptions: (...args: [object]): string => inspector().formatWithOptions(...args),
}
defineLazily(util, 'TextDecoder TextEncoder', (name) => Reflect.get(globalThis, name))

export default util
