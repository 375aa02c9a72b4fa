// The instructions that change an image's configuration and none of its files.
import { parseDuration } from '#workers/lib/flags/pflag.ts'
import { absolutePath } from '#workers/os/fs/path.ts'
import type { ImageConfig } from '#workers/protocols/containerd.ts'
import { ClientError } from '#workers/runtime-client/connection.ts'
import { parseSignal } from '#workers/simulation/signals.ts'
import { type Instruction, parseList } from './dockerfile.ts'
import { expand, splitPair, splitWords, type Variables } from './words.ts'

export function environmentOf({ Env = [] }: ImageConfig): Map<string, string> {
  return new Map(Env.map(splitPair).map(([key, value = '']) => [key, value]))
}

export function commandLine({ Shell = ['/bin/sh', '-c'] }: ImageConfig, text: string): readonly string[] {
  return parseList(text) ?? [...Shell, text]
}

/** `KEY=value ...`, or the older `KEY value`. */
function parseAssignments({ name, rest }: Instruction, variables: Variables): [string, string][] {
  const words = splitWords(rest)
  const [first = ''] = words
  if (!first.includes('=') && words.length < 2) throw new ClientError(`${name} must have two arguments`)
  const pairs = first.includes('=') ? words.map(splitPair) : [[first, rest.slice(first.length).trim()] as const]
  return pairs.map(([key, value]) => {
    if (value === undefined)
      throw new ClientError(`Syntax error - can't find = in "${key}". Must be of the form: name=value`)
    if (key === '') throw new ClientError(`${name} names can not be blank`)
    return [expand(key, variables), expand(value, variables)]
  })
}

function parsePort(text: string): string[] {
  const [, first, last = first, protocol = 'tcp'] = /^(?:\d+:)?(\d+)(?:-(\d+))?(?:\/(tcp|udp))?$/i.exec(text) ?? []
  if (first === undefined || Number(last) > 65_535 || Number(last) < Number(first))
    throw new ClientError(`invalid containerPort: ${text}`)
  return Array.from(
    { length: Number(last) - Number(first) + 1 },
    (_, at) => `${Number(first) + at}/${protocol.toLowerCase()}`,
  )
}

/** Undefined for an instruction of another kind. */
export function applyToConfig(
  config: ImageConfig,
  instruction: Instruction,
  variables: Variables,
): ImageConfig | undefined {
  const { name, rest } = instruction
  const words = () => (parseList(rest) ?? splitWords(rest)).flatMap((one) => splitWords(expand(one, variables)))
  const toSet = (keys: readonly string[]) => Object.fromEntries(keys.map((key) => [key, {}]))
  switch (name) {
    case 'ENV':
      return {
        ...config,
        Env: [...new Map([...environmentOf(config), ...parseAssignments(instruction, variables)])].map((pair) =>
          pair.join('='),
        ),
      }
    case 'LABEL':
      return {
        ...config,
        Labels: { ...config.Labels, ...Object.fromEntries(parseAssignments(instruction, variables)) },
      }
    case 'CMD':
      return { ...config, Cmd: commandLine(config, rest) }
    case 'ENTRYPOINT':
      return { ...config, Entrypoint: commandLine(config, rest) }
    case 'USER':
      return { ...config, User: expand(rest, variables) }
    case 'WORKDIR':
      return { ...config, WorkingDir: absolutePath(config.WorkingDir || '/', expand(rest, variables)) }
    case 'EXPOSE':
      return { ...config, ExposedPorts: { ...config.ExposedPorts, ...toSet(words().flatMap(parsePort)) } }
    case 'VOLUME':
      return { ...config, Volumes: { ...config.Volumes, ...toSet(words()) } }
    case 'STOPSIGNAL': {
      const StopSignal = expand(rest, variables)
      if (!parseSignal(StopSignal)) throw new ClientError(`invalid signal: ${StopSignal}`)
      return { ...config, StopSignal }
    }
    case 'SHELL': {
      const Shell = parseList(rest)
      if (!Shell?.length) throw new ClientError('SHELL requires the arguments to be in JSON form')
      return { ...config, Shell }
    }
    case 'HEALTHCHECK': {
      const [, kind, command = ''] = /^(NONE$|CMD\s)\s*(.*)/is.exec(rest) ?? []
      if (!kind) throw new ClientError(`Unknown type "${rest.split(' ')[0]}" in HEALTHCHECK (try CMD)`)
      const list = parseList(command)
      return {
        ...config,
        Healthcheck: {
          Test: command === '' ? ['NONE'] : list ? ['CMD', ...list] : ['CMD-SHELL', command],
          ...healthOptions(instruction.flags),
        },
      }
    }
    default:
      return undefined
  }
}

const healthDurations = {
  interval: 'Interval',
  timeout: 'Timeout',
  'start-period': 'StartPeriod',
  'start-interval': 'StartInterval',
}

/** Zero stands for the default, and is left out. */
function healthOptions(flags: Instruction['flags']): Record<string, number> {
  const options: Record<string, number> = {}
  for (const [flag, field] of Object.entries(healthDurations)) {
    const ms = parseDuration(flags[flag] || '0s')
    if (ms === undefined) throw new ClientError(`time: invalid duration "${flags[flag]}"`)
    if (ms !== 0 && ms < 1) throw new ClientError(`Interval "${flag}" cannot be less than 1ms`)
    if (ms > 0) options[field] = Math.round(ms * 1e6)
  }
  const retries = flags['retries'] || '0'
  if (!/^[-+]?\d+$/.test(retries)) throw new ClientError(`strconv.ParseInt: parsing "${retries}": invalid syntax`)
  if (Number(retries) < 0) throw new ClientError(`--retries cannot be negative (${retries})`)
  return Number(retries) > 0 ? { ...options, Retries: Number(retries) } : options
}
