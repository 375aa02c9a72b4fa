// What the Redis adapters share. Each batch of commands is one exchange with the server, so a lost server is noticed at the next command.
import { EventEmitter } from 'node:events'
import { commandLine, type Reply, readReply } from '../../workers/protocols/redis.ts'
import { awaitEvent, Handle } from '../core/event-loop.ts'
import { call, missingMembers, unsupported } from '../core/system.ts'
import { networkError } from '../http/network-error.ts'

export type Target = {
  host?: string
  port?: number | string
  username?: string
  password?: string
  db?: number | string
}
/** Returns the delay in ms, or anything else to give up. */
export type Retry = (attempt: number, error: Error) => unknown

type Pending = { readonly words: readonly string[]; resolve(value: unknown): void; reject(error: unknown): void }

/** As node-redis spells them. */
export const commandNames: readonly string[] =
  'append bgSave dbSize decr decrBy del echo exists expire expireAt flushAll flushDb get hDel hExists hGet hGetAll hIncrBy hKeys hLen hSet hSetNX hVals hmGet hmSet incr incrBy info keys lIndex lLen lPop lPush lRange lTrim mGet mSet pExpire pTTL persist ping rPop rPush save set setEx setNX ttl type unlink'.split(
    ' ',
  )

const otherNames =
  'batch blPop brPop eval getDel getSet lRem lSet multi pSubscribe pipeline publish rename sAdd sIsMember sMembers sRem scan scanIterator select subscribe watch zAdd zIncrBy zRange zRevRange'

class ReplyError extends Error {
  override name = 'ReplyError'
}

export function targetOf(url: string | undefined): Target {
  if (!url) return {}
  const {
    hostname: host,
    port,
    username,
    password,
    pathname,
  } = new URL(url.includes('://') ? url : `redis://${url.replace(/^\/\//, '')}`)
  const parts = Object.entries({ host, port, username, password, db: pathname.slice(1) })
  return Object.fromEntries(
    parts.filter(([, value]) => value).map(([name, value]) => [name, decodeURIComponent(value)]),
  )
}

/** Lists are spread, and an object gives its names and values. */
export function wordsOf(value: unknown): string[] {
  if (Array.isArray(value) || value instanceof Map) return [...value].flatMap(wordsOf)
  return Object(value).constructor === Object && value ? Object.entries(value).flat().map(String) : [`${value}`]
}

export function hashOf(reply: unknown): Record<string, string> {
  return Object.fromEntries(
    (reply as string[]).flatMap((field, at, all) => (at % 2 === 0 ? [[field, `${all[at + 1]}`]] : [])),
  )
}

export class Connection extends EventEmitter {
  isReady = false
  protected readonly target: Target
  readonly #retry: Retry
  #queue: Pending[] = []
  #keepAlive: Handle | undefined
  #isBusy = false
  #attempt = 0

  constructor(target: Target, retry: Retry) {
    super()
    if (Number(target.db ?? 0) !== 0) unsupported('A Redis database other than 0')
    this.target = target
    this.#retry = retry
  }

  get isOpen(): boolean {
    return this.#keepAlive !== undefined
  }

  /** Resolves once the server has answered. */
  protected async open(): Promise<void> {
    this.#keepAlive ??= new Handle(
      () => {},
      () => {},
    )
    await this.send(['PING']).catch((error) => {
      if (!/^NOAUTH/.test(error.message)) throw error
    })
  }

  protected send(words: readonly string[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (!this.isOpen) throw new Error('The client is closed')
      this.#queue.push({ words, resolve, reject })
      process.nextTick(() => this.#flush())
    })
  }

  protected shut(error: unknown = new Error('The client is closed')): void {
    if (!this.isOpen) return
    this.#keepAlive?.close()
    this.#keepAlive = undefined
    this.isReady = false
    for (const { reject } of this.#queue.splice(0)) reject(error)
    this.emit('end')
  }

  /** Called for each failed attempt to connect. */
  protected report(error: Error): void {
    this.emit('error', error)
  }

  #flush(): void {
    if (this.#isBusy || this.#queue.length === 0) return
    const { host, port, username, password } = this.target
    const login = password ? [['AUTH', ...(username ? [username] : []), password]] : []
    const count = this.#queue.length
    const message = [...login, ...this.#queue.map(({ words }) => words)].map(commandLine).join('\n')
    this.#isBusy = true
    awaitEvent(
      (id) => call('exchange', id, host || '127.0.0.1', Number(port || 6379), message),
      (event) => {
        this.#isBusy = false
        if (!this.isOpen) return
        if (event.type === 'error') this.#fail(networkError(event))
        else if (event.type === 'data') this.#receive(event.text, login.length > 0, count)
      },
    )
  }

  #receive(text: string, hasLogin: boolean, count: number): void {
    let at = 0
    const next = (): unknown => {
      const { reply, end } = readReply(text, at)
      at = end
      return resultOf(reply)
    }
    const login = hasLogin && next()
    if (login instanceof ReplyError && login.message.startsWith('WRONGPASS')) return this.#fail(login)
    for (const { resolve, reject } of this.#queue.splice(0, count)) {
      const result = next()
      if (result instanceof ReplyError) reject(result)
      else resolve(result)
    }
    this.#attempt = 0
    this.#flush()
    if (this.isReady) return
    this.isReady = true
    this.emit('connect')
    this.emit('ready')
  }

  #fail(error: Error): void {
    this.isReady = false
    const delayMs = this.#retry(++this.#attempt, error)
    if (typeof delayMs === 'number') {
      this.#isBusy = true
      setTimeout(() => {
        this.#isBusy = false
        if (this.isOpen) this.emit('reconnecting')
        this.#flush()
      }, delayMs).unref()
    } else this.shut(delayMs instanceof Error ? delayMs : error)
    this.report(error)
  }
}
Object.assign(Connection.prototype, missingMembers('redis', `${otherNames} ${otherNames.toLowerCase()}`))

function resultOf(reply: Reply): unknown {
  if (typeof reply !== 'object' || reply === null) return reply
  return 'error' in reply ? new ReplyError(reply.error) : 'status' in reply ? reply.status : reply
}
