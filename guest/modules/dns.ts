import { awaitEvent } from '../core/event-loop.ts'
import { call, missingMembers, unsupported } from '../core/system.ts'
import { networkError } from '../http/network-error.ts'

type Answers = readonly Readonly<Record<string, string | number>>[]
type Callback = (error: unknown, ...results: unknown[]) => void

function ask(open: (id: number) => void, syscall: string): Promise<Answers> {
  return new Promise((resolve, reject) =>
    awaitEvent(open, (event) => {
      if (event.type === 'answers') resolve(event.answers)
      else if (event.type === 'error') reject(networkError(event, syscall))
    }),
  )
}

async function query(name: string, type = 'A'): Promise<unknown[]> {
  if (!/^(A|AAAA|CNAME|SRV|PTR)$/.test(type)) unsupported(`A DNS query of type ${type}`)
  const answers = await ask((id) => call('query', id, name, type), `query${type[0]}${type.slice(1).toLowerCase()}`)
  return answers.map(({ address, target, port, priority, weight }) =>
    type === 'SRV' ? { name: target, port, priority, weight } : (address ?? target),
  )
}

const others = missingMembers('dns', 'Resolver lookupService resolveAny resolveMx resolveNs resolveTxt setServers')

const promises = {
  async lookup(name: string, options?: { readonly all?: boolean }): Promise<unknown> {
    const found = (await ask((id) => call('lookUp', id, name), 'getaddrinfo')).map(({ address }) => ({
      address,
      family: 4,
    }))
    return options?.all ? found : found[0]
  },
  resolve: query,
  resolve4: (name: string): Promise<unknown> => query(name),
  resolve6: (name: string): Promise<unknown> => query(name, 'AAAA'),
  resolveCname: (name: string): Promise<unknown> => query(name, 'CNAME'),
  resolveSrv: (name: string): Promise<unknown> => query(name, 'SRV'),
  reverse: (ip: string): Promise<unknown> => query(`${ip.split('.').reverse().join('.')}.in-addr.arpa`, 'PTR'),
}

function withCallback(run: (...args: never[]) => Promise<unknown>): unknown {
  const wrapper = (...args: unknown[]): void => {
    const callback = args.pop() as Callback
    run(...(args as never[])).then(
      (result) =>
        process.nextTick(callback, null, ...(Array.isArray(result) ? [result] : Object.values(Object(result)))),
      (error) => process.nextTick(callback, error),
    )
  }
  return Object.assign(wrapper, { [Symbol.for('nodejs.util.promisify.custom')]: run })
}

export default {
  ...others,
  ...Object.fromEntries(Object.entries(promises).map(([name, run]) => [name, withCallback(run)])),
  getServers: (): string[] => call('readFile', '/etc/resolv.conf').match(/(?<=^nameserver )\S+/gm) ?? [],
  // Every address is IPv4, so there is only one order.
  setDefaultResultOrder: (): void => {},
  promises: { ...others, ...promises },
}
