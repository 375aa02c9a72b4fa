// The part of memcached's text protocol that probes and smoke tests use.
import { byteLength } from '../../apimachinery/bytes-in-text.ts'
import { notSupported } from '../../apimachinery/not-supported.ts'

/** Data and client flags, by key. Checkpoints of earlier releases have only the data. */
export type Items = Map<string, string | readonly string[]>

const missingCommand =
  /^(add|replace|append|prepend|cas|gets|gats?|incr|decr|touch|stats|flush_all|verbosity|slabs|lru(_crawler)?|watch|cache_memlimit|shutdown|m[gsdane])$/

/** `input` is all that a connection sent. `onExpiry` is called for an expiration time, which is not applied. */
export function respond(items: Items, input: string, version: string, onExpiry: () => void): string {
  const lines = input.split('\n').reverse()
  const replies: string[] = []
  while (lines.length > 0) {
    const [name = '', ...args] = (lines.pop() ?? '').trim().split(/ +/)
    const [key = '', flags = '', expiry, bytes] = args
    const acknowledge = (text: string) => args.at(-1) === 'noreply' || replies.push(text)
    if (name === 'quit') break
    if (missingCommand.test(name)) {
      // A data block may follow, which must not run as a command.
      replies.push(`SERVER_ERROR ${notSupported(`the command ${name}`)}`)
      break
    }
    if (name === 'version') replies.push(`VERSION ${version}`)
    else if (name === 'get' && key) replies.push(...args.flatMap((one) => valueLines(items, one)), 'END')
    else if (name === 'delete' && key) acknowledge(items.delete(key) ? 'DELETED' : 'NOT_FOUND')
    else if (name === 'set' && /^\d+ -?\d+ \d+$/.test(`${flags} ${expiry} ${bytes}`)) {
      const data = takeData(lines, Number(bytes))
      if (data !== undefined) items.set(key, [data, flags])
      if (Number(expiry) !== 0) onExpiry()
      acknowledge(data === undefined ? 'CLIENT_ERROR bad data chunk' : 'STORED')
    } else if (name) replies.push('ERROR')
  }
  return replies.map((line) => `${line}\r\n`).join('')
}

/** `lines` are in reverse order. Undefined if the data block has another length. */
function takeData(lines: string[], bytes: number): string | undefined {
  const block: string[] = []
  for (let length = 0; length <= bytes && lines.length > 0; length += byteLength(block.at(-1) ?? '') + 1)
    block.push(lines.pop() ?? '')
  const data = block.join('\n').replace(/\r$/, '')
  return byteLength(data) === bytes ? data : undefined
}

function valueLines(items: Items, key: string): string[] {
  const [data, flags = '0'] = [items.get(key)].flat()
  return data === undefined ? [] : [`VALUE ${key} ${flags} ${byteLength(data)}`, data]
}
