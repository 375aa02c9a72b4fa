// The small servers of agnhost.
import { absolutePath } from '../../os/fs/path.ts'
import { lookUp } from '../../os/net/name-lookup.ts'
import type { Http, HttpResponse, Udp } from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { healthResponse, listenHttp, listenTcp, listenUdp, plainPortResponse, textResponse } from '../serve.ts'
import type { Subcommand } from './subcommand.ts'

const notFound = textResponse('404 page not found\n', 404)

function queryOf(path: string): (name: string) => string {
  return (name) => {
    const text = new RegExp(`[?&]${name}=([^&]*)`).exec(path)?.[1]?.replaceAll('+', ' ') ?? ''
    try {
      return decodeURIComponent(text)
    } catch {
      return text
    }
  }
}

/** Asks another netexec, and reports its responses as JSON. */
async function dial(host: Host, query: (name: string) => string): Promise<HttpResponse> {
  if (!['', 'http', 'udp'].includes(query('protocol')))
    return textResponse(`protocol ${query('protocol')} is not simulated`, 400)
  const found = await lookUp(host, query('host'))
  const [responses, errors]: [string[], string[]] = [[], found.found ? [] : [`lookup ${query('host')}: no such host`]]
  for (let tries = Math.min(Number(query('tries')) || 1, 100); found.found && tries > 0; tries--) {
    const [address, options] = [`${found.addresses[0]}:${query('port')}`, { timeoutMs: 5000 }]
    const request = { method: 'GET', path: `/${query('request')}`, headers: {}, body: '' }
    try {
      responses.push(
        query('protocol') === 'udp'
          ? (await host.network.call<Udp>('udp', address, { line: query('request') }, options)).line
          : (await host.network.call<Http>('http', address, request, options)).body,
      )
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
  flags: 'http-port:int=8080 udp-port:int=8081 delay-shutdown:int',
  run({ host, flags }) {
    host.onTerminate(() => host.clock.after(flags.int('delay-shutdown') * 1000, () => host.exit(0)))
    host.network.listen<Http>('http', flags.int('http-port'), async (exchange) => {
      const { path, headers, handshake } = exchange.request
      const query = queryOf(path)
      const routes: Readonly<Record<string, () => HttpResponse | Promise<HttpResponse>>> = {
        '/clientip': () => textResponse(exchange.peer.address),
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
      const route = routes[path.replace(/\?.*/, '')]
      exchange.respond(
        handshake ? plainPortResponse : ((await route?.()) ?? textResponse(`NOW: ${host.clock.timestamp()}`)),
      )
    })
    if (flags.int('udp-port') >= 0)
      listenUdp(host, flags.int('udp-port'), (line, client) => {
        const command = line.trim().toLowerCase()
        return command === 'hostname'
          ? host.hostname
          : command === 'clientip'
            ? client
            : (/^echo (.*)/i.exec(line)?.[1] ?? '')
      })
    host.stdio.stderr(`Started HTTP server on port ${flags.int('http-port')}\n`)
    return undefined
  },
}

const serveHostname: Subcommand = {
  flags: 'port:int=9376 http:bool=true tcp:bool udp:bool close:bool',
  run({ host, flags }) {
    if (flags.bool('udp')) listenUdp(host, flags.int('port'), () => host.hostname)
    else if (flags.bool('tcp')) listenTcp(host, flags.int('port'), () => host.hostname)
    else listenHttp(host, flags.int('port'), () => textResponse(host.hostname))
    return undefined
  },
}

/** `SERVE_PORT_80=foo` serves `foo` on port 80. */
const porter: Subcommand = {
  run({ host }) {
    for (const [name, text] of Object.entries(host.env)) {
      const [, tls, port] = /^SERVE_(TLS_)?PORT_(\d+)$/.exec(name) ?? []
      if (port) listenHttp(host, Number(port), () => textResponse(text), tls ? { tls: 'optional' } : {})
    }
    return undefined
  },
}

/** Serves the container's files. */
const testWebserver: Subcommand = {
  flags: 'port:int=80',
  run({ host, flags }) {
    listenHttp(host, flags.int('port'), ({ path }) => {
      const file = absolutePath('/', path.replace(/\?.*/, ''))
      const text = host.fs.tryRead(file) ?? host.fs.tryRead(`${file}/index.html`)
      if (text !== undefined || !host.fs.access(file)) return text === undefined ? notFound : textResponse(text)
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
    const startedAtMs = host.clock.nowMs()
    listenHttp(host, 8080, ({ path }) => {
      const seconds = (host.clock.nowMs() - startedAtMs) / 1000
      if (path === '/started') return textResponse(`${seconds}s`)
      if (path.startsWith('/redirect?')) return { status: 302, headers: { location: queryOf(path)('loc') }, body: '' }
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
    let isServing = true
    const [port, httpPort, unhealthyAfter] = [
      flags.int('port'),
      flags.int('http-port'),
      flags.int('delay-unhealthy-sec'),
    ]
    if (unhealthyAfter >= 0)
      host.clock.after(unhealthyAfter * 1000, () => {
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
  porter,
  'serve-hostname': serveHostname,
  'test-webserver': testWebserver,
}
