// A client that connects at once and takes callbacks, as ioredis and node-redis before version 4 do.
import { Connection, commandNames, hashOf, type Target, targetOf, wordsOf } from './connection.ts'

/** From a port and a host, a URL, options, or several of those. */
export function optionsOf<Options>(args: readonly unknown[]): Target & Options {
  const [first, second] = args
  const options = Object(args.find((one) => typeof one === 'object'))
  if (typeof first === 'string' && !/^\d+$/.test(first)) return { ...options, ...targetOf(first) }
  return {
    ...options,
    ...targetOf(options.url),
    ...(Number(first) > 0 && { port: first }),
    ...(typeof second === 'string' && { host: second }),
  }
}

export class EagerClient extends Connection {
  call(name: string, ...args: unknown[]): unknown {
    const callback = typeof args.at(-1) === 'function' ? (args.pop() as () => void) : undefined
    const result = this.send([name, ...wordsOf(args)]).then((reply) => {
      if (name === 'quit') this.shut()
      return name === 'hgetall' ? this.wrapHash(hashOf(reply)) : reply
    })
    if (callback)
      result.then(
        (value) => process.nextTick(callback, null, value),
        (error) => process.nextTick(callback, error),
      )
    return result
  }

  auth(password: string, ...rest: unknown[]): unknown {
    this.target.password = password
    return this.call('auth', password, ...rest)
  }

  protected wrapHash(hash: object): object | null {
    return hash
  }
}

for (const name of [...commandNames, 'quit'].map((one) => one.toLowerCase())) {
  function command(this: EagerClient, ...args: unknown[]): unknown {
    return this.call(name, ...args)
  }
  Object.assign(EagerClient.prototype, { [name]: command, [name.toUpperCase()]: command })
}
