// agnhost guestbook: the frontend, the primary or a replica of a key-value store.
import { NetworkError } from '../../simulation/network-error.ts'
import { textResponse } from '../serve.ts'
import { type Call, httpGet, listenAndServe, log, notFound } from './go-http.ts'
import type { Subcommand } from './subcommand.ts'

const registerTimeoutMs = 15_000

export const guestbook: Subcommand = {
  flags: 'http-port:int=80 backend-port:int=6379 replicaof',
  async run({ host, flags }) {
    const store: Map<string, string> = new Map(host.resume('store', () => [...store]))
    const replicas: string[] = [...(host.resume('replicas', () => [...replicas]) ?? [])]
    const backend = (name: string, path: string) => httpGet(host, name, flags.int('backend-port'), path)
    const json = (value: object) => textResponse(JSON.stringify(value))
    const route = async ({ path, query }: Call) => {
      const [key, value, command] = [query('key'), query('value'), query('cmd').toLowerCase()]
      const pair = `key=${encodeURIComponent(key)}&value=${encodeURIComponent(value)}`
      switch (path) {
        case '/register':
          if (!replicas.includes(query('host'))) replicas.push(query('host'))
          return json({ data: Object.fromEntries(store) })
        case '/get':
          return json({ data: key === '' ? Object.fromEntries(store) : (store.get(key) ?? '') })
        case '/set':
          if (key === '') return textResponse('cannot set with empty key.\n', 400)
          store.set(key, value)
          for (const replica of replicas) await backend(replica, `/set?${pair}`)
          return json({ message: 'Updated' })
        case '/guestbook':
          if (command !== 'get' && command !== 'set') return textResponse(`unsupported cmd: '${command}'\n`, 400)
          return textResponse(
            await backend(`agnhost-${command === 'get' ? 'replica' : 'primary'}`, `/${command}?${pair}`),
          )
        default:
          return notFound
      }
    }
    listenAndServe(host, flags.int('http-port'), (call) => {
      log(host, `GET ${call.request.path}`)
      return route(call).catch((error: unknown) => {
        if (!(error instanceof NetworkError)) throw error
        return textResponse(`encountered error: ${error.message}\n`, 417)
      })
    })
    const primary = flags.string('replicaof')
    if (primary === '') return undefined
    for (const untilMs = host.clock.nowMs() + registerTimeoutMs; host.clock.nowMs() < untilMs; ) {
      try {
        const { data }: { data: Record<string, string> } = JSON.parse(
          await backend(primary, `/register?host=${host.address}`),
        )
        for (const [key, value] of Object.entries(data)) store.set(key, value)
        log(host, `Registered to node: ${primary}`)
        return undefined
      } catch (error) {
        log(host, `encountered error while registering to primary: ${(error as Error).message}. Retrying in 1s.`)
        await host.clock.sleep(1000)
      }
    }
    log(host, 'Timed out while registering to primary.')
    return 1
  },
}
