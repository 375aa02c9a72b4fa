// The small servers of agnhost.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { absolutePath } from '../../os/fs/path.ts'
import type { HttpResponse, Udp } from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { startTimeMs } from '../resume.ts'
import { healthResponse, listenHttp, listenTcp, listenUdp, textResponse } from '../serve.ts'
import { type Call, httpGet, listenAndServe, log, notFound, readKeyPair, resolve, sniffedResponse } from './go-http.ts'
import type { Subcommand } from './subcommand.ts'

/** Asks another netexec, and reports its responses as JSON. */
async function dial(host: Host, query: Call['query']): Promise<HttpResponse> {
  if (!['', 'http', 'udp'].includes(query('protocol')))
    return textResponse(notSupported(`protocol ${query('protocol')}`), 400)
  const [name, port, line] = [query('host'), query('port'), query('request')]
  const [responses, errors]: [string[], string[]] = [[], []]
  const overUdp = async () =>
    (await host.network.call<Udp>('udp', `${await resolve(host, name)}:${port}`, { line }, { timeoutMs: 5000 })).line
  for (let tries = Math.min(Number(query('tries')) || 1, 100); tries > 0; tries--) {
    try {
      responses.push(await (query('protocol') === 'udp' ? overUdp() : httpGet(host, name, port, `/${line}`)))
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      errors.push(error.message)
    }
  }
  return textResponse(
    JSON.stringify({ ...(errors.length > 0 && { errors }), ...(responses.length > 0 && { responses }) }),
  )
}

async function shell(host: Host, command: string): Promise<HttpResponse> {
  let output = ''
  let code = 0
  const ended = host.signal()
  const write = (text: string): void => {
    output += text
  }
  const child = host.processes.exec(['sh', '-c', command], { stdout: write, stderr: write, quiet: true })
  child.stdin(undefined)
  child.onExit((status) => {
    code = status.code
    ended.notify()
  })
  await ended.wait()
  return textResponse(
    JSON.stringify({ ...(code !== 0 && { error: `exit status ${code}` }), ...(output !== '' && { output }) }),
  )
}

const netexec: Subcommand = {
  flags: 'http-port:int=8080 udp-port:int=8081 delay-shutdown:int tls-cert-file tls-private-key-file',
  run({ host, flags }) {
    host.onTerminate(() => host.clock.after(flags.int('delay-shutdown') * 1000, () => host.exit(0)))
    const handler = async ({ request, path, query, client }: Call) => {
      const { headers } = request
      log(host, `GET ${request.path}`)
      const routes: Readonly<Record<string, () => HttpResponse | Promise<HttpResponse>>> = {
        '/clientip': () => textResponse(client),
        '/dial': () => dial(host, query),
        '/echo': () => textResponse(query('msg'), Number(query('code')) || 200),
        '/header': () => textResponse(headers[query('key').toLowerCase()] ?? ''),
        '/healthz': () => textResponse(''),
        '/hostName': () => textResponse(host.hostname),
        '/hostname': () => textResponse(host.hostname),
        '/redirect': () => ({
          status: Number(query('code')) || 302,
          headers: { location: query('location') },
          body: '',
        }),
        '/shell': () => shell(host, query('shellCommand') || query('cmd')),
      }
      return (await routes[path]?.()) ?? textResponse(`NOW: ${host.clock.timestamp()}`)
    }
    listenAndServe(
      host,
      flags.int('http-port'),
      handler,
      flags.has('tls-cert-file') ? readKeyPair(host, flags) : undefined,
    )
    if (flags.int('udp-port') >= 0)
      listenUdp(host, flags.int('udp-port'), (line, client) => {
        const command = line.trim().toLowerCase()
        return command === 'hostname'
          ? host.hostname
          : command === 'clientip'
            ? client
            : (/^echo (.*)/i.exec(line)?.[1] ?? '')
      })
    log(host, `Started HTTP server on port ${flags.int('http-port')}`)
    return undefined
  },
}

const serveHostname: Subcommand = {
  flags: 'port:int=9376 http:bool=true tcp:bool udp:bool close:bool',
  run({ host, flags }) {
    const [port, isTcp, isUdp] = [flags.int('port'), flags.bool('tcp'), flags.bool('udp')]
    if (isUdp) listenUdp(host, port, () => host.hostname)
    if (isTcp) listenTcp(host, port, () => host.hostname)
    if (!isTcp && !isUdp) listenHttp(host, port, () => textResponse(host.hostname))
    return undefined
  },
}

/** `SERVE_PORT_80=foo` serves `foo` on port 80. */
const porter: Subcommand = {
  flags: 'json-response:bool',
  run({ host, flags }) {
    for (const [name, text] of Object.entries(host.env)) {
      const [, tls, port] = /^SERVE_(TLS_)?PORT_(\d+)$/.exec(name) ?? []
      const handler = ({ request }: Call) =>
        sniffedResponse(flags.bool('json-response') ? JSON.stringify({ Method: request.method, Body: text }) : text)
      if (port)
        listenAndServe(host, Number(port), handler, tls && host.fs.readFile(host.env['CERT_FILE'] ?? '/localhost.crt'))
    }
    return undefined
  },
}

/** Counts the messages posted to `/write`, by their source. Unlike agnhost, it does not contact peers. */
const nettest: Subcommand = {
  flags: 'port:int=8080',
  run({ host, flags }) {
    const received: Map<string, number> = new Map(host.resume('received', () => [...received]))
    listenAndServe(host, flags.int('port'), ({ path, request }) => {
      if (path === '/read')
        return textResponse(JSON.stringify({ Hostname: host.hostname, Received: Object.fromEntries(received) }))
      if (path !== '/write') return notFound
      const source = /"source"\s*:\s*"([^"]+)"/i.exec(request.body)?.[1]
      if (source) received.set(source, (received.get(source) ?? 0) + 1)
      return textResponse(JSON.stringify({ Hostname: host.hostname }))
    })
    return undefined
  },
}

/** Serves the container's files. */
const testWebserver: Subcommand = {
  flags: 'port:int=80',
  run({ host, flags }) {
    listenAndServe(host, flags.int('port'), ({ path }) => {
      const file = absolutePath('/', path)
      const text = host.fs.tryRead(file) ?? host.fs.tryRead(`${file}/index.html`)
      if (text !== undefined || !host.fs.access(file)) return text === undefined ? notFound : sniffedResponse(text)
      return textResponse(
        `<pre>\n${host.fs
          .tryReaddir(file)
          .map((name) => `<a href="${name}">${name}</a>\n`)
          .join('')}</pre>\n`,
      )
    })
    return undefined
  },
}

/** Healthy for ten seconds, and unhealthy from then on. */
const liveness: Subcommand = {
  run({ host }) {
    const startedAtMs = startTimeMs(host)
    listenAndServe(host, 8080, ({ path, query }) => {
      const seconds = (host.clock.nowMs() - startedAtMs) / 1000
      if (path === '/started') return textResponse(`${seconds}s`)
      if (path === '/redirect') return { status: 302, headers: { location: query('loc') }, body: '' }
      if (path !== '/healthz') return notFound
      return seconds > 10 ? textResponse(`error: ${seconds}`, 500) : textResponse('ok')
    })
    return undefined
  },
}

/** `/make-not-serving` and `/make-serving` change its health. */
const grpcHealth: Subcommand = {
  flags: 'port:int=5000 http-port:int=8080 delay-unhealthy-sec:int=-1',
  run({ host, flags }) {
    let isServing: boolean = host.resume('serving', () => isServing) ?? true
    const [port, httpPort, unhealthyAfter] = [
      flags.int('port'),
      flags.int('http-port'),
      flags.int('delay-unhealthy-sec'),
    ]
    const leftMs = startTimeMs(host) + unhealthyAfter * 1000 - host.clock.nowMs()
    if (unhealthyAfter >= 0 && leftMs >= 0)
      host.clock.after(leftMs, () => {
        isServing = false
      })
    listenHttp(host, port, () => healthResponse(isServing))
    listenHttp(host, httpPort, ({ path }) => {
      if (path === '/make-serving' || path === '/make-not-serving') isServing = path === '/make-serving'
      return textResponse('')
    })
    host.stdio.stderr(`Http server starting to listen on :${httpPort}\ngRPC server starting to listen on :${port}\n`)
    return undefined
  },
}

export const servers: Readonly<Record<string, Subcommand>> = {
  'grpc-health-checking': grpcHealth,
  liveness,
  netexec,
  nettest,
  porter,
  'serve-hostname': serveHostname,
  'test-webserver': testWebserver,
}
