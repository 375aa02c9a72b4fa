// The address that a described image calls: `http://cart:8080/items`, `redis://cache` or `cart:8080`.

export type CallTarget = {
  /** Any scheme but `http` and `https` only opens a TCP connection. */
  readonly scheme: string
  readonly name: string
  readonly port: number
  readonly path: string
}

const defaultPorts: Readonly<Record<string, number>> = {
  amqp: 5672,
  http: 80,
  https: 443,
  mongodb: 27_017,
  mysql: 3306,
  postgres: 5432,
  postgresql: 5432,
  redis: 6379,
}

/** Undefined if it is no URL, or has neither a port nor a scheme that implies one. A user and password are dropped. */
export function parseCallTarget(url: string): CallTarget | undefined {
  const [, scheme = 'http', name, given, path = '/'] =
    /^(?:([a-z][a-z\d+]*):\/\/)?(?:[^\s/]*@)?([\w.-]+)(?::(\d{1,5}))?(\/\S*)?$/.exec(url) ?? []
  const port = Number(given ?? defaultPorts[scheme])
  return name !== undefined && port >= 1 && port <= 65_535 ? { scheme, name, port, path } : undefined
}
