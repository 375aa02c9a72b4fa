// What Node.js adds to the language.
import { console } from './console.ts'
import { installLocale } from './locale.ts'
import { process } from './process.ts'
import { call, defineLazily, facts, missing, missingMembers } from './system.ts'
import { throwLater, timers } from './timers.ts'
import { loadUnit } from './units.ts'

const globalsByUnit = {
  'node:buffer': 'Buffer atob btoa',
  'web:clone': 'structuredClone',
  'web:encoding': 'TextDecoder TextEncoder',
  'web:events': 'AbortController AbortSignal DOMException Event EventTarget',
  'web:fetch': 'Headers Request Response fetch',
  'web:url': 'URL URLSearchParams',
}

export const performance = {
  now: (): number => call('now') - facts.startedAtMs,
  get timeOrigin(): number {
    return facts.startedAtMs
  },
}

function captureStackTrace(target: object): void {
  const value = `${Error.prototype.toString.call(target)}${new Error().stack?.slice('Error'.length)}`
  Object.defineProperty(target, 'stack', { value, writable: true, configurable: true })
}

/** Mulberry32. The engine's own generator has the same state in every copy of a snapshot. */
function random(): number {
  const state = (facts.seed = (facts.seed + 0x6d2b79f5) | 0)
  let bits = Math.imul(state ^ (state >>> 15), state | 1)
  bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61)
  return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32
}

export function installGlobals(): void {
  Object.assign(globalThis, timers, {
    global: globalThis,
    console,
    process,
    performance,
    queueMicrotask: (task: () => void): void => void Promise.resolve().then(task).catch(throwLater),
    Intl: missingMembers('Intl', 'Collator DateTimeFormat ListFormat NumberFormat PluralRules RelativeTimeFormat'),
  })
  Object.assign(Error, { captureStackTrace, stackTraceLimit: 10 })
  Math.random = random
  installLocale()
  for (const [unit, names] of Object.entries(globalsByUnit))
    defineLazily(globalThis, names, (name) => loadUnit(unit)[name])
  defineLazily(globalThis, 'crypto', () => loadUnit('node:crypto')['webcrypto'])
  defineLazily(globalThis, 'Blob File FormData WebSocket', missing)
  // QuickJS has a class of its own for a stack overflow.
  const { prototype } = Reflect.get(globalThis, 'InternalError') as ErrorConstructor
  Object.setPrototypeOf(Object.assign(prototype, { name: 'RangeError', constructor: RangeError }), RangeError.prototype)
}
