// example/shop, the sample application of the first screen and the lessons. docs/traffic.md describes it for users.
import type { Http, HttpRequest, HttpResponse } from '../../protocols/http.ts'
import type { Host, ServerExchange } from '../../simulation/host.ts'
import type { Behavior, ContainerContext, ImageBehavior } from '../behavior.ts'
import { leakMemory } from '../leak-memory.ts'
import { startUp } from '../resume.ts'
import { plainPortResponse, textResponse } from '../serve.ts'
import { standIn } from '../stand-in/server.ts'
import { completePage, parseUpstream } from './dependencies.ts'

type Release = { readonly startDelaySeconds: number; readonly isBroken: boolean }

const releases: Readonly<Record<string, Release>> = {
  '1': { startDelaySeconds: 0, isBroken: false },
  '2': { startDelaySeconds: 10, isBroken: false },
  '3': { startDelaySeconds: 0, isBroken: true },
}

const shop: Behavior = (argv, context) => {
  const version = /:([^:/]+)$/.exec(context.image)?.[1] ?? ''
  const release = releases[version]
  if (release) return (host) => run(host, context, version, release)
  return (host) => {
    // A copy under another name was tagged on purpose.
    if (/^(docker\.io\/)?example\/shop(:|$)/.test(context.image))
      context.warn(
        'StandInUnknownTag',
        `example/shop has only the tags 1, 2 and 3, so ${context.image} runs as a stand-in. To make the pull fail, use example/shop:does-not-exist.`,
      )
    return standIn()(argv, context)(host)
  }
}

async function run(host: Host, context: ContainerContext, version: string, release: Release): Promise<number> {
  const log = (text: string): void => host.stdio.stdout(`${host.clock.timestamp()} ${text}\n`)
  const defaults = {
    PORT: 8080,
    START_DELAY_SECONDS: release.startDelaySeconds,
    RESPONSE_TIME_MS: 20,
    MEMORY_MB: 24,
    LEAK_MB_PER_MINUTE: 0,
  }
  const invalid = Object.keys(defaults).find((name) => !/^\d{1,5}$/.test(host.env[name] ?? '0'))
  if (invalid) {
    host.stdio.stderr(`${invalid} must be a whole number from 0 to 99999, got "${host.env[invalid]}"\n`)
    return 2
  }
  // Reading `host.env` builds the environment, which is too costly for each request.
  const { env } = host
  const setting = (name: keyof typeof defaults): number => Number(env[name] ?? defaults[name])
  const { UPSTREAM_URL: url, DATA_FILE: file } = env
  const upstream = url ? parseUpstream(url) : undefined
  if (url && !upstream) {
    host.stdio.stderr(`UPSTREAM_URL must have the form http://HOST[:PORT][/PATH], got "${url}"\n`)
    return 2
  }

  log(`shop ${version} is starting`)
  host.onTerminate(() => host.exit(0))
  leakMemory(host, context, setting('MEMORY_MB') * 2 ** 20, setting('LEAK_MB_PER_MINUTE') * 2 ** 20)
  let isHealthy = !release.isBroken
  if (host.resume('broken', () => !isHealthy || undefined)) isHealthy = false
  await startUp(host, setting('START_DELAY_SECONDS') * 1000)

  let inFlight = 0
  let isStopping = false
  const exitIfDrained = (): void => {
    if (!isStopping || inFlight > 0) return
    log('stopped')
    host.exit(0)
  }
  const route = ({ method, path }: HttpRequest): HttpResponse => {
    const name = path.replace(/\?.*/, '')
    if (name === '/break' || name === '/repair') {
      if (method !== 'POST') return textResponse('use POST\n', 405)
      isHealthy = name === '/repair' && !release.isBroken
      log(isHealthy ? 'healthy again' : 'unhealthy')
      return textResponse(isHealthy ? 'healthy\n' : 'unhealthy\n')
    }
    if (name !== '/' && name !== '/healthz') return textResponse('not found\n', 404)
    if (!isHealthy) return textResponse('unhealthy\n', 500)
    return textResponse(name === '/' ? `shop ${version} on ${host.hostname}\n` : 'ok\n')
  }
  const serve = (exchange: ServerExchange<Http>): void => {
    if (exchange.request.handshake) return exchange.respond(plainPortResponse)
    inFlight++
    host.clock.after(exchange.request.path === '/healthz' ? 0 : setting('RESPONSE_TIME_MS'), () => {
      const finish = (response: HttpResponse): void => {
        exchange.respond(response)
        inFlight--
        exitIfDrained()
      }
      const { path, headers } = exchange.request
      const response = route(exchange.request)
      if (!(file || upstream) || response.status !== 200 || !/^\/(\?|$)/.test(path)) return finish(response)
      const hops = Number(headers['x-hops']) || 0
      host.spawn(async () => finish(await completePage(host, { file, upstream }, response.body, hops, log)))
    })
  }
  const listener = host.network.listen<Http>('http', setting('PORT'), serve)
  log(`listening on port ${setting('PORT')}`)
  host.onTerminate(() => {
    if (host.env['GRACEFUL_SHUTDOWN'] === 'false') host.exit(1)
    listener.close()
    log(`SIGTERM: accepting no new connections, finishing ${inFlight} requests`)
    isStopping = true
    exitIfDrained()
  })
  await host.signal().wait()
  return 0
}

export const shopImage: ImageBehavior = {
  repositories: ['docker.io/example/shop'],
  modeledTags: Object.keys(releases),
  userland: 'busybox',
  tools: ['curl'],
  // An image that the SDK registers under this name has the entrypoint of a stand-in.
  commands: { shop, app: standIn() },
  memoryBytes: 8 << 20,
  idleCpuMillis: 1,
  // With a limit of 100m, the container serves 100 / 5 = 20 requests a second.
  requestCpuMs: 5,
}
