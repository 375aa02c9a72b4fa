// The API of ioredis. Unlike there, a command waits for the server without a limit on retries.
import { missing, unsupported } from '../core/system.ts'
import type { Retry } from '../redis/connection.ts'
import { EagerClient, optionsOf } from '../redis/eager-client.ts'

type Options = {
  readonly retryStrategy?: Retry
  readonly lazyConnect?: boolean
  readonly sentinels?: unknown
  readonly keyPrefix?: string
}

class Redis extends EagerClient {
  #isWaiting = true

  constructor(...args: unknown[]) {
    const options = optionsOf<Options>(args)
    super(options, options.retryStrategy ?? ((attempt) => Math.min(attempt * 50, 2000)))
    if (options.sentinels || options.keyPrefix)
      unsupported(options.sentinels ? 'Redis Sentinel' : 'The option keyPrefix')
    // A failure is reported as an event.
    if (!options.lazyConnect) this.connect().catch(() => {})
  }

  get status(): string {
    return this.isReady ? 'ready' : this.isOpen ? 'connecting' : this.#isWaiting ? 'wait' : 'end'
  }

  connect(): Promise<void> {
    this.#isWaiting = false
    return this.open()
  }

  override call(name: string, ...args: unknown[]): unknown {
    if (this.#isWaiting) this.connect().catch(() => {})
    return super.call(name, ...args)
  }

  duplicate(): Redis {
    return new Redis({ ...this.target })
  }

  disconnect(): void {
    this.shut()
  }

  protected override report(error: Error): void {
    if (this.listenerCount('error') > 0) super.report(error)
    else console.error('[ioredis] Unhandled error event:', error.stack)
  }
}

export default Object.assign(Redis, {
  default: Redis,
  Redis,
  Cluster: missing('Redis Cluster'),
  createClient: (...args: unknown[]): Redis => new Redis(...args),
})
