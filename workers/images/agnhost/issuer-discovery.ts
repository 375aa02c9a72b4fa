// agnhost test-service-account-issuer-discovery: checks a token against the OpenID documents of its issuer.
// Unlike agnhost, it matches the key ID and not the signature, which simulated tokens lack.
import { decodeBase64 } from '../../apimachinery/base64.ts'
import { askOverHttps } from '../../client-go/https-text.ts'
import type { Host } from '../../simulation/host.ts'
import { log, resolve } from './go-http.ts'
import type { Subcommand } from './subcommand.ts'

const accountDirectory = '/var/run/secrets/kubernetes.io/serviceaccount'

function tokenPart<T>(token: string, index: number): T {
  const text = (token.split('.')[index] ?? '').replaceAll('-', '+').replaceAll('_', '/')
  return JSON.parse(decodeBase64(text.padEnd(Math.ceil(text.length / 4) * 4, '=')) ?? '')
}

async function getJson<T>(host: Host, url: string): Promise<T> {
  const [, serverName = '', port = 443, path = '/'] = /^https:\/\/([^:/]+)(?::(\d+))?(.*)/.exec(url) ?? []
  const headers = { authorization: `Bearer ${host.fs.readFile(`${accountDirectory}/token`)}` }
  const handshake = { serverName, authorities: host.fs.readFile(`${accountDirectory}/ca.crt`) }
  const request = { method: 'GET', path, headers, body: '', handshake }
  const { status, body } = await askOverHttps(host, `${await resolve(host, serverName)}:${port}`, request, () => {})
  if (status !== 200) throw new Error(`Get "${url}": ${status} ${body}`)
  return JSON.parse(body)
}

async function validate(host: Host, token: string, audience: string): Promise<void> {
  const { kid } = tokenPart<{ kid: string }>(token, 0)
  const { iss, aud, exp } = tokenPart<{ iss: string; aud: string[]; exp: number }>(token, 1)
  log(host, `OK: got issuer ${iss}`)
  const provider = await getJson<{ issuer: string; jwks_uri: string }>(host, `${iss}/.well-known/openid-configuration`)
  if (provider.issuer !== iss) throw new Error('oidc: issuer did not match the issuer returned by provider')
  log(host, `OK: Constructed OIDC provider for issuer ${iss}`)
  if (!aud.includes(audience)) throw new Error(`oidc: expected audience "${audience}" got ${JSON.stringify(aud)}`)
  if (exp * 1000 < host.clock.unixMs()) throw new Error('oidc: token is expired')
  const { keys } = await getJson<{ keys: { kid: string }[] }>(host, provider.jwks_uri)
  if (!keys.some((key) => key.kid === kid)) throw new Error('failed to verify id token signature')
}

export const issuerDiscovery: Subcommand = {
  flags: 'token-path audience',
  async run({ host, flags }) {
    try {
      await validate(host, host.fs.readFile(flags.string('token-path')), flags.string('audience'))
    } catch (error) {
      log(host, `failed to validate with in-cluster discovery: ${(error as Error).message}`)
      return 1
    }
    log(host, 'OK: Got valid claims from token!')
    return 0
  },
}
