import { call } from './system.ts'
import { loadUnit } from './units.ts'

type Inspector = Pick<typeof import('node:util'), 'format' | 'formatWithOptions' | 'inspect'>

export const inspector = (): Inspector => loadUnit<Inspector>('inspect')

/** Most lines need no inspector, which is large. */
export function format(...values: unknown[]): string {
  const isPlain = values.every(
    (value) => typeof value === 'string' || (typeof value === 'number' && !Object.is(value, -0)),
  )
  return isPlain && (values.length === 1 || !`${values[0]}`.includes('%'))
    ? values.join(' ')
    : inspector().format(...values)
}

let indent = ''
const counts = new Map<string, number>()
const startTimes = new Map<string, number>()

const printer =
  (descriptor: number) =>
  (...values: unknown[]): void => {
    const text = format(...values)
    call('write', descriptor, `${indent ? text.replace(/^/gm, indent) : text}\n`)
  }
const [log, error] = [printer(1), printer(2)]

function group(...label: unknown[]): void {
  if (label.length > 0) log(...label)
  indent += '  '
}

function timeLog(label = 'default', ...values: unknown[]): void {
  const ms = call('now') - (startTimes.get(label) ?? Number.NaN)
  if (Number.isNaN(ms)) error(`Warning: No such label '${label}'`)
  else log(`${label}: ${ms < 1000 ? `${Number(ms.toFixed(3))}ms` : `${(ms / 1000).toFixed(3)}s`}`, ...values)
}

export const console = {
  log,
  info: log,
  debug: log,
  error,
  warn: error,
  group,
  groupCollapsed: group,
  timeLog,
  groupEnd: (): void => void (indent = indent.slice(2)),
  dir: (value: unknown, options?: object): void => log(inspector().inspect(value, options)),
  trace: (...values: unknown[]): void => error(new Error(format(...values)).stack?.replace('Error', 'Trace')),
  assert: (condition: unknown, ...values: unknown[]): void => {
    if (!condition) error(values.length > 0 ? `Assertion failed: ${format(...values)}` : 'Assertion failed')
  },
  count: (label = 'default'): void => log(`${label}: ${counts.set(label, (counts.get(label) ?? 0) + 1).get(label)}`),
  countReset: (label = 'default'): void => void counts.delete(label),
  time: (label = 'default'): void => void startTimes.set(label, call('now')),
  timeEnd: (label = 'default'): void => {
    timeLog(label)
    startTimes.delete(label)
  },
  // Standard output is not a terminal for the program, and Node.js then clears nothing.
  clear: (): void => {},
  table: (rows: unknown): void => {
    call('noEffect', 'The layout of console.table')
    log(rows)
  },
}
