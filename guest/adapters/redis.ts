// The API of node-redis from version 4.
import { missingMembers, unsupported } from '../core/system.ts'
import { Connection, commandNames, hashOf, type Retry, targetOf, wordsOf } from '../redis/connection.ts'

type Options = {
  readonly url?: string
  readonly socket?: {
    readonly host?: string
    readonly port?: number
    readonly reconnectStrategy?: Retry | number | false
  }
  readonly username?: string
  readonly password?: string
  readonly database?: number
  readonly legacyMode?: boolean
}

class RedisClient extends Connection {
  readonly options: Options

  constructor(options: Options = {}) {
    const { url, socket, username = '', password = '', database: db = 0 } = options
    const strategy = socket?.reconnectStrategy ?? ((retries: number) => Math.min(2 ** retries * 50, 2000))
    super({ ...socket, username, password, db, ...targetOf(url) }, (attempt, error) =>
      typeof strategy === 'function' ? strategy(attempt - 1, error) : strategy,
    )
    if (options.legacyMode) unsupported('The option legacyMode')
    this.options = options
  }

  async connect(): Promise<this> {
    if (this.isOpen) throw new Error('Socket already opened')
    await this.open()
    return this
  }

  sendCommand(words: readonly string[]): Promise<unknown> {
    return this.send(words)
  }

  duplicate(options?: Options): RedisClient {
    return new RedisClient({ ...this.options, ...options })
  }

  quit(): Promise<unknown> {
    return this.send(['QUIT']).finally(() => this.shut())
  }

  async close(): Promise<void> {
    await this.quit()
  }

  async disconnect(): Promise<void> {
    this.shut()
  }

  destroy(): void {
    this.shut()
  }

  /** Without a listener, the error rejects what is waiting. */
  protected override report(error: Error): void {
    if (this.listenerCount('error') > 0) super.report(error)
    else this.shut(error)
  }
}

/** `{ EX: 10, NX: true }`, or `{ expiration: { type: 'EX', value: 10 }, condition: 'NX' }`. */
function setOptions({ expiration, condition, ...flags }: Record<string, unknown>): unknown[] {
  const { type = expiration, value } = Object(expiration)
  const named = Object.entries(flags).flatMap(([name, given]) => (given === true ? name : given ? [name, given] : []))
  return [type, value, condition, ...named].filter((word) => word !== undefined)
}

for (const name of commandNames) {
  async function command(this: RedisClient, ...given: unknown[]): Promise<unknown> {
    const args =
      name === 'set'
        ? [...given.slice(0, 2), ...setOptions(typeof given[2] === 'object' ? { ...given[2] } : {})]
        : given
    if (args.includes(undefined) || args.includes(null)) throw new TypeError('Invalid argument type')
    const reply = await this.sendCommand([name, ...wordsOf(args)])
    return name === 'hGetAll' ? hashOf(reply) : reply
  }
  Object.assign(RedisClient.prototype, { [name]: command, [name.toUpperCase()]: command })
}

export default {
  ...missingMembers('redis', 'createCluster createSentinel'),
  createClient: (options?: Options): RedisClient => new RedisClient(options),
}
