// The behavior that a user defines for a stand-in, in a pod's annotations or in the labels of a registered image.
import { parseJson } from '../apimachinery/json-value.ts'
import { integerValue, milliValue, parseQuantity } from '../apimachinery/quantity.ts'
import { parseDuration } from '../lib/flags/pflag.ts'
import { parseCallTarget } from './call-target.ts'

export const behaviorPrefix = 'stand-in.wheelhouse/'

type StandInResponse = {
  readonly status: number
  readonly body?: string
  /** URLs that must respond first. They may refer to variables. */
  readonly calls?: readonly string[]
}

export type StandInBehavior = {
  readonly startDelayMs?: number
  /** If set, it listens on no others. */
  readonly ports?: readonly number[]
  /** By path; `*` is any other. */
  readonly responses?: Readonly<Record<string, StandInResponse>>
  /** The kubelet gets none of `responses`. Only a built-in description sets it. */
  readonly passesProbes?: true
  readonly memoryBytes?: number
  readonly cpuMillis?: number
  readonly requestCpuMs?: number
  readonly leakBytesPerMinute?: number
  readonly exitCode?: number
  readonly exitAfterMs?: number
  /** What it does on SIGTERM. A number is for how many ms it keeps accepting connections. */
  readonly shutdown?: 'immediate' | 'graceful' | 'ignore' | number
  readonly logs?: readonly string[]
  readonly requiredEnv?: readonly string[]
  /** Read by the registry. */
  readonly tags?: readonly string[]
}

type Setting = readonly [expected: string, read: (text: string) => StandInBehavior | undefined]

const isWhole = (value: unknown, min: number, max: number): value is number =>
  Number.isInteger(value) && (value as number) >= min && (value as number) <= max

function duration(field: 'startDelayMs' | 'exitAfterMs'): Setting {
  return [
    'a duration such as 30s',
    (text) => ((parseDuration(text) ?? -1) >= 0 ? { [field]: parseDuration(text) } : undefined),
  ]
}

function quantity(
  field: 'memoryBytes' | 'leakBytesPerMinute' | 'cpuMillis',
  example: string,
  value: (text: string) => number,
): Setting {
  return [
    `a quantity such as ${example}`,
    (text) => (parseQuantity(text) && value(text) >= 0 ? { [field]: value(text) } : undefined),
  ]
}

const settings: Readonly<Record<string, Setting>> = {
  'start-delay': duration('startDelayMs'),
  'exit-after': duration('exitAfterMs'),
  'exit-code': [
    'a number from 0 to 255',
    (text) => (/^\d+$/.test(text) && Number(text) < 256 ? { exitCode: Number(text) } : undefined),
  ],
  memory: quantity('memoryBytes', '300Mi', integerValue),
  cpu: quantity('cpuMillis', '250m', milliValue),
  'request-cpu': [
    'a duration from 10us to 1s, such as 5ms',
    (text) => {
      const requestCpuMs = parseDuration(text) ?? 0
      return requestCpuMs >= 0.01 && requestCpuMs <= 1000 ? { requestCpuMs } : undefined
    },
  ],
  'leak-per-minute': quantity('leakBytesPerMinute', '20Mi', integerValue),
  ports: [
    'port numbers separated by commas',
    (text) => {
      const ports = text.trim() === '' ? [] : text.split(',').map(Number)
      return ports.every((port) => isWhole(port, 1, 65_535)) ? { ports } : undefined
    },
  ],
  responses: ['JSON such as {"/": "hello", "/healthz": 503}', readResponses],
  shutdown: [
    'immediate, graceful, ignore or a duration such as 5s',
    (text) => {
      if (text === 'immediate' || text === 'graceful' || text === 'ignore') return { shutdown: text }
      const delayMs = parseDuration(text) ?? -1
      return delayMs >= 0 ? { shutdown: delayMs } : undefined
    },
  ],
  logs: list('logs', 'a list of lines such as ["starting", "ready"]', /^/),
  'required-env': [
    'names of environment variables',
    (text) => {
      const requiredEnv = text.trim() === '' ? [] : text.split(',').map((name) => name.trim())
      return requiredEnv.every((name) => /^[A-Za-z_][\w.-]*$/.test(name)) ? { requiredEnv } : undefined
    },
  ],
  tags: list('tags', 'a list of quoted tags such as ["1.0", "latest"]', /^\w[\w.-]{0,127}$/),
}

function list(field: 'logs' | 'tags', expected: string, item: RegExp): Setting {
  return [
    expected,
    (text) => {
      const given = parseJson(text)
      return isTextList(given) && given.every((one) => item.test(one)) ? { [field]: given } : undefined
    },
  ]
}

function isTextList(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((one) => typeof one === 'string')
}

/** One that refers to a variable can be checked only in its container. */
function isCall(url: string): boolean {
  return /\$\(\w+\)/.test(url) || parseCallTarget(url) !== undefined
}

function readResponses(text: string): StandInBehavior | undefined {
  const given = parseJson(text)
  if (typeof given !== 'object' || given === null) return undefined
  const responses: Record<string, StandInResponse> = {}
  for (const [path, value] of Object.entries(given)) {
    const {
      status = 200,
      body,
      calls,
      ...others
    } = typeof value === 'number' ? { status: value } : typeof value === 'string' ? { body: value } : (value ?? {})
    const isValid =
      isWhole(status, 200, 599) &&
      (body === undefined || typeof body === 'string') &&
      (calls === undefined || (isTextList(calls) && calls.every(isCall))) &&
      typeof value !== 'boolean' &&
      Object.keys(others).length === 0
    if (!isValid || !/^(\/|\*$)/.test(path)) return undefined
    responses[path] = { status, ...(body !== undefined && { body }), ...(calls && { calls }) }
  }
  return { responses }
}

/** `KEY.CONTAINER` applies to that container alone, and overrides `KEY`. Returns a message if an entry is invalid. */
export function readBehavior(entries: Readonly<Record<string, string>>, container = ''): StandInBehavior | string {
  const [common, own]: [StandInBehavior, StandInBehavior] = [{}, {}]
  for (const [key, text] of Object.entries(entries)) {
    if (!key.startsWith(behaviorPrefix)) continue
    const [name = '', target] = key.slice(behaviorPrefix.length).split('.')
    const setting = Object.hasOwn(settings, name) ? settings[name] : undefined
    if (!setting) return `${key} is not a setting of a stand-in. Settings: ${Object.keys(settings).join(', ')}`
    const behavior = setting[1](text)
    if (!behavior) return `${key} must be ${setting[0]}, not ${JSON.stringify(text)}`
    if (target === undefined || target === container) Object.assign(target === undefined ? common : own, behavior)
  }
  return { ...common, ...own }
}

/** A description that lists any call replaces those that would be assumed. */
export function describesCalls({ responses = {} }: StandInBehavior): boolean {
  return Object.values(responses).some(({ calls = [] }) => calls.length > 0)
}
