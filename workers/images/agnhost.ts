// agnhost, the Swiss army knife of Kubernetes' own tests: netexec, serve-hostname, porter, liveness, gRPC health and pause.

import type { Host } from '../simulation/host.ts'
import type { Behaviour, ImageBehaviour } from './behaviour.ts'
import { pause } from './pause.ts'
import { healthResponse, listenHttp, stopOnTerminate, textResponse } from './serve.ts'

const agnhost: Behaviour = (argv, context) => async (host) => {
  const [, command = 'help', ...flags] = argv
  const flag = (name: string, otherwise: string) => {
    for (const [i, arg] of flags.entries()) {
      if (arg === `--${name}`) return flags[i + 1] ?? otherwise
      if (arg.startsWith(`--${name}=`)) return arg.slice(name.length + 3)
    }
    return otherwise
  }
  const { hostname } = context.sandbox
  switch (command) {
    case 'pause':
      return pause(argv, context)(host)
    case 'netexec': {
      const port = Number(flag('http-port', '8080'))
      stopOnTerminate(host)
      listenHttp(host, port, ({ path }, exchange) =>
        netexec(path, hostname, exchange.peer.address, () => host.clock.timestamp()),
      )
      host.stdio.stderr(`Started HTTP server on port ${port}\n`)
      break
    }
    case 'serve-hostname':
    case 'porter': {
      stopOnTerminate(host)
      const port = Number(flag('port', '9376'))
      listenHttp(host, port, () => textResponse(hostname))
      break
    }
    case 'liveness':
      liveness(host)
      break
    case 'grpc-health-checking':
      grpcHealth(host, Number(flag('port', '5000')), Number(flag('http-port', '8080')))
      break
    default:
      host.stdio.stderr(
        `Error: unknown command "${command}" for "app": only netexec, serve-hostname, porter, liveness, grpc-health-checking and pause are simulated\n`,
      )
      return 1
  }
  await host.signal().wait()
  return 0
}

/** Well for ten seconds, and ill from then on. */
function liveness(host: Host): void {
  const startedAtMs = host.clock.nowMs()
  const seconds = () => (host.clock.nowMs() - startedAtMs) / 1000
  listenHttp(host, 8080, ({ path }) => {
    if (path === '/started') return textResponse(`${seconds()}s`)
    if (path !== '/healthz') return textResponse('404 page not found\n', 404)
    return seconds() > 10 ? textResponse(`error: ${seconds()}`, 500) : textResponse('ok')
  })
}

/** Its health changes by `/make-not-serving` and `/make-serving`. */
function grpcHealth(host: Host, port: number, httpPort: number): void {
  let isServing = true
  listenHttp(host, port, () => healthResponse(isServing))
  listenHttp(host, httpPort, ({ path }) => {
    if (path === '/make-serving' || path === '/make-not-serving') isServing = path === '/make-serving'
    return textResponse('')
  })
  host.stdio.stderr(`Http server starting to listen on :${httpPort}\ngRPC server starting to listen on :${port}\n`)
}

function netexec(path: string, hostname: string, client: string, now: () => string) {
  const [route = '', query = ''] = path.split('?')
  switch (route) {
    case '/hostname':
    case '/hostName':
      return textResponse(hostname)
    case '/clientip':
      return textResponse(client)
    case '/echo':
      return textResponse(decode(/(?:^|&)msg=([^&]*)/.exec(query)?.[1] ?? ''))
    case '/healthz':
      return textResponse('')
    case '/':
      return textResponse(`NOW: ${now()}`)
    default:
      return textResponse('404 page not found\n', 404)
  }
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

export const agnhostImage: ImageBehaviour = {
  repositories: ['registry.k8s.io/e2e-test-images/agnhost'],
  userland: 'busybox',
  commands: { agnhost },
  tools: ['dig'],
  memoryBytes: 8 << 20,
}

/** An image of its own once, as the page about debugging Services has it. */
export const hostnameImage: ImageBehaviour = {
  repositories: ['registry.k8s.io/serve_hostname', 'k8s.gcr.io/serve_hostname'],
  userland: 'none',
  commands: { serve_hostname: (_, context) => agnhost(['agnhost', 'serve-hostname'], context) },
  memoryBytes: 4 << 20,
}
