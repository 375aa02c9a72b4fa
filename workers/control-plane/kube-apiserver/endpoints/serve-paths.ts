// Serves the informational paths: the root index, metrics, OIDC discovery, /flagz and /statusz. Loaded lazily.

import { checksOf } from '../health-checks.ts'
import type { Server } from '../server.ts'
import { groupVersionsOf } from './discovery.ts'
import type { GroupVersion } from './group-versions.ts'
import type { RequestContext } from './request-context.ts'
import { metricsText } from './serve-metrics.ts'

const plain = { 'content-type': 'text/plain; charset=utf-8' }
const metricsType = { 'content-type': 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores' }
const cached = { 'cache-control': 'public, max-age=3600' }

/** Returns false if the path is not one of these. */
export function servePath(server: Server, securePort: number, { info, respond }: RequestContext): boolean {
  const address = `${server.flags.string('advertise-address') || server.host.address}:${securePort}`
  switch (info.path) {
    case '/':
    case '':
      respond(200, { paths: pathsOf(server) })
      return true
    case '/metrics':
      respond(200, metricsText(server), metricsType)
      return true
    case '/metrics/slis':
      respond(200, indicators(server), metricsType)
      return true
    case '/.well-known/openid-configuration':
      respond(200, openidConfiguration(server, address), cached)
      return true
    case '/openid/v1/jwks':
      respond(200, keySet(server), { ...cached, 'content-type': 'application/jwk-set+json' })
      return true
    case '/flagz':
      respond(200, `${notice('flags')}${server.host.args.map((arg) => `${arg.replace(/^--/, '')}\n`).join('')}`, plain)
      return true
    case '/statusz':
      respond(200, status(server), plain)
      return true
    default:
      return false
  }
}

const roots = ['healthz', 'livez', 'readyz']
const others = [
  ...['/.well-known/openid-configuration', '/api', '/api/v1', '/apis', '/apis/', '/flagz', '/metrics', '/metrics/slis'],
  ...['/openapi/v2', '/openapi/v3', '/openapi/v3/', '/openid/v1/jwks', '/statusz', '/version'],
]

function pathsOf(server: Server): string[] {
  const ofGroup = ({ group, version }: GroupVersion) => [`/apis/${group}`, `/apis/${group}/${version}`]
  const groups = groupVersionsOf(server.kinds).flatMap((one) => (one.group === '' ? [] : ofGroup(one)))
  const checks = roots.flatMap((root) => [
    `/${root}`,
    ...[...checksOf(server, root).keys()].map((name) => `/${root}/${name}`),
  ])
  return [...new Set([...others, ...groups, ...checks])].sort()
}

/** Like k8s.io/component-base/metrics/prometheus/slis. */
function indicators(server: Server): string {
  const name = 'kubernetes_healthcheck'
  const samples = roots.flatMap((root) =>
    [...checksOf(server, root)].map(([check, ok]) => `${name}{name="${check}",type="${root}"} ${ok ? 1 : 0}\n`),
  )
  return `# HELP ${name} [STABLE] Whether a check passes.\n# TYPE ${name} gauge\n${samples.sort().join('')}`
}

function openidConfiguration(server: Server, address: string): object {
  return {
    issuer: server.credentials.tokens.issuers[0],
    jwks_uri: `https://${address}/openid/v1/jwks`,
    response_types_supported: ['id_token'],
    subject_types_supported: ['public'],
    id_token_signing_alg_values_supported: ['RS256'],
  }
}

/** Unlike Kubernetes: the modulus is not a product of primes, because simulated tokens have no verifiable signature. */
function keySet({ credentials }: Server): object {
  return {
    keys: credentials.tokens.publicKeys.map(({ kid, n }) => ({
      use: 'sig',
      kty: 'RSA',
      kid,
      alg: 'RS256',
      n,
      e: 'AQAB',
    })),
  }
}

function notice(what: string): string {
  return (
    `\nkube-apiserver ${what}\n` +
    'Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for ' +
    'debugging purposes only.\n\n'
  )
}

function status({ host, startedAtMs, version }: Server): string {
  const seconds = Math.floor((host.clock.unixMs() - startedAtMs) / 1000)
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60]
  const two = (count: number) => String(count).padStart(2, '0')
  return (
    `${notice('statusz')}Started: ${new Date(startedAtMs).toUTCString()}\n` +
    `Up: ${hours} hr ${two(minutes)} min ${two(seconds % 60)} sec\n` +
    `Go version: ${version.goVersion}\nBinary version: ${version.gitVersion.slice(1)}\n` +
    `Emulation version: ${version.emulationMajor}.${version.emulationMinor}\n` +
    'Paths: /flagz /healthz /livez /metrics /readyz /statusz /version\n'
  )
}
