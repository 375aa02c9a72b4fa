// What redis does with a command line, and how the answer crosses the network and is shown: texts, numbers and lists of texts.
import { notSupported } from '../../apimachinery/not-supported.ts'
export type Values = Map<string, string | readonly string[]>

export type Reply =
  | string
  | number
  | null
  | readonly string[]
  | { readonly status: string }
  | { readonly error: string }

const maxKeys = 10_000
const maxItems = 10_000
const ok = { status: 'OK' }
const wrongType = { error: 'WRONGTYPE Operation against a key holding the wrong kind of value' }
export const writes: ReadonlySet<string> = new Set('SET DEL INCR APPEND RPUSH LPUSH RPOP LPOP FLUSHALL'.split(' '))
/** Commands that redis has and this model lacks. */
const missingCommand =
  /^(H(M?[GS]ET|GETALL|DEL|KEYS|VALS|LEN|EXISTS|INCRBY)|S(ADD|REM|MEMBERS|ISMEMBER|CARD|POP)|Z(ADD|REM|RANGE|SCORE|CARD|RANK)|X(ADD|READ|RANGE|LEN)|B[LR]POP|L(INDEX|SET|REM|TRIM|MOVE)|M[GS]ET|SET(EX|NX)|GET(SET|DEL)|(IN|DE)CRBY|DECR|STRLEN|P?EXPIRE|P?TTL|PERSIST|RENAME|SCAN|FLUSHDB|SELECT|ECHO|MULTI|EXEC|EVAL|PUBLISH|P?SUBSCRIBE|MONITOR|CLIENT|CLUSTER|ACL)$/
const setOption = /^(EX|PX|EXAT|PXAT|NX|XX|GET|KEEPTTL)$/i

const unsupported = (what: string): Reply => ({ error: notSupported(`ERR ${what}`) })

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' }

/** The inverse of {@link commandWords}. */
export function commandLine(words: readonly string[]): string {
  return words.map((word) => (/^[^\s"']+$/.test(word) ? word : JSON.stringify(word))).join(' ')
}

/** Quotes hold words together, as at the prompt of redis-cli. */
export function commandWords(line: string): string[] {
  return [...line.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|(\S+)/g)].map(
    ([, double, single, plain]) =>
      double?.replaceAll(/\\(.)/g, (_, one: string) => escapes[one] ?? one) ?? single ?? plain ?? '',
  )
}

export function executeWords(values: Values, words: readonly string[], isFollower: boolean): Reply {
  const [command = '', key = '', ...rest] = words
  const name = command.toUpperCase()
  if (writes.has(name) && isFollower) return { error: "READONLY You can't write against a read only replica." }
  const value = values.get(key)
  const isList = Array.isArray(value)
  switch (name) {
    case 'PING':
      return key === '' ? { status: 'PONG' } : key
    case 'SET':
      if (setOption.test(rest[1] ?? '')) return unsupported(`SET with ${rest[1]}`)
      if (values.size < maxKeys) values.set(key, rest.join(' '))
      return ok
    case 'GET':
      return typeof value === 'string' || value === undefined ? (value ?? null) : wrongType
    case 'APPEND':
      if (isList) return wrongType
      values.set(key, `${value ?? ''}${rest.join(' ')}`)
      return values.get(key)?.length ?? 0
    case 'INCR': {
      const next = Number(value ?? 0) + 1
      if (isList || !Number.isInteger(next)) return { error: 'ERR value is not an integer or out of range' }
      values.set(key, `${next}`)
      return next
    }
    case 'DEL':
      return [key, ...rest].filter((one) => values.delete(one)).length
    case 'EXISTS':
      return [key, ...rest].filter((one) => values.has(one)).length
    case 'TYPE':
      return { status: value === undefined ? 'none' : isList ? 'list' : 'string' }
    case 'KEYS':
      return key === '*' ? [...values.keys()] : unsupported('KEYS with a pattern other than *')
    case 'DBSIZE':
      return values.size
    case 'INFO':
      return `# Replication\r\nrole:${isFollower ? 'slave' : 'master'}\r\n`
    case 'FLUSHALL':
      values.clear()
      return ok
    case 'SYNC':
      return JSON.stringify(Object.fromEntries(values))
  }
  if (missingCommand.test(name)) return unsupported(`the command ${name}`)
  if (!/^([RL]PUSH|[RL]POP|LLEN|LRANGE)$/.test(name)) return { error: `ERR unknown command '${command}'` }
  if (typeof value === 'string') return wrongType
  return onList(values, name, key, value ?? [], rest)
}

function onList(values: Values, name: string, key: string, list: readonly string[], args: readonly string[]): Reply {
  const keep = (items: readonly string[]): number => {
    if (items.length === 0) values.delete(key)
    else if (items.length <= maxItems) values.set(key, items)
    return items.length
  }
  switch (name) {
    case 'RPUSH':
      return keep([...list, ...args])
    case 'LPUSH':
      return keep([...[...args].reverse(), ...list])
    case 'RPOP':
      keep(list.slice(0, -1))
      return list.at(-1) ?? null
    case 'LPOP':
      keep(list.slice(1))
      return list[0] ?? null
    case 'LLEN':
      return list.length
    default: {
      const [from, to] = [Number(args[0]), Number(args[1])]
      if (!Number.isInteger(from) || !Number.isInteger(to))
        return { error: 'ERR value is not an integer or out of range' }
      return list.slice(from, to === -1 ? undefined : to + 1)
    }
  }
}

/** The serialization protocol of redis, RESP. */
export function encodeReply(reply: Reply): string {
  if (reply === null) return '$-1\r\n'
  if (typeof reply === 'number') return `:${reply}\r\n`
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`
  if ('status' in reply) return `+${reply.status}\r\n`
  if ('error' in reply) return `-${reply.error}\r\n`
  return `*${reply.length}\r\n${reply.map(encodeReply).join('')}`
}

export function decodeReply(text: string): Reply {
  return readReply(text, 0).reply
}

/** The commands of an append-only file; undefined if it is damaged. */
export function decodeCommands(text: string): (readonly string[])[] | undefined {
  const commands: (readonly string[])[] = []
  for (let at = 0; at < text.length; ) {
    if (!/^\*\d{1,5}\r\n/.test(text.slice(at, at + 8))) return undefined
    const { reply, end } = readReply(text, at)
    if (!Array.isArray(reply) || encodeReply(reply) !== text.slice(at, end)) return undefined
    commands.push(reply)
    at = end
  }
  return commands
}

function readReply(text: string, start: number): { reply: Reply; end: number } {
  const lineEnd = text.indexOf('\r\n', start)
  const head = text.slice(start + 1, lineEnd)
  const end = lineEnd + 2
  switch (text[start]) {
    case '+':
      return { reply: { status: head }, end }
    case '-':
      return { reply: { error: head }, end }
    case ':':
      return { reply: Number(head), end }
    case '$': {
      const length = Number(head)
      return length < 0 ? { reply: null, end } : { reply: text.slice(end, end + length), end: end + length + 2 }
    }
    default: {
      const items: string[] = []
      let at = end
      for (let i = 0; i < Number(head) && text[at] === '$'; i++) {
        const item = readReply(text, at)
        items.push(String(item.reply))
        at = item.end
      }
      return { reply: items, end: at }
    }
  }
}

/** What a leader has answered to SYNC; undefined when whoever answers is no leader. */
export function valuesIn(response: string): Values | undefined {
  return valuesOf(String(decodeReply(response)))
}

/** Undefined unless the JSON maps keys to texts and lists. */
export function valuesOf(json: string): Values | undefined {
  try {
    const copied = JSON.parse(json) as Readonly<Record<string, string | readonly string[]>>
    const isValue = (value: unknown) => typeof value === 'string' || Array.isArray(value)
    return Object.values(copied).every(isValue) ? new Map(Object.entries(copied)) : undefined
  } catch {
    return undefined
  }
}

/** As redis-cli prints it: on a terminal with types and quotes, else as it is. */
export function showReply(reply: Reply, isTerminal: boolean): string {
  if (reply === null) return isTerminal ? '(nil)' : ''
  if (typeof reply === 'number') return isTerminal ? `(integer) ${reply}` : `${reply}`
  if (typeof reply === 'string') return isTerminal ? JSON.stringify(reply) : reply
  if ('status' in reply) return reply.status
  if ('error' in reply) return isTerminal ? `(error) ${reply.error}` : `${reply.error}\n`
  if (!isTerminal) return reply.join('\n')
  const width = `${reply.length}`.length
  return reply.map((item, i) => `${`${i + 1}`.padStart(width)}) ${JSON.stringify(item)}`).join('\n') || '(empty array)'
}
