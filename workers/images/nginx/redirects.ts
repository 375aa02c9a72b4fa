// The Location header of a redirect to a path. It names the port that nginx listens on, and not the one that the client called.
import type { HttpRequest } from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'
import { inherited, type Scopes } from './config.ts'

type Redirected = {
  readonly site: { readonly host: Host }
  readonly request: HttpRequest
  readonly port: number
  readonly scopes: Scopes
}

export const redirectDirectives: readonly string[] = [
  'absolute_redirect',
  'port_in_redirect',
  'server_name_in_redirect',
]

export function redirectTarget({ site, request, port, scopes }: Redirected, path: string): string {
  const setting = (name: string): string | undefined => inherited(scopes, name)[0]?.args[0]
  if (setting('absolute_redirect') === 'off') return path
  const [scheme, defaultPort] = request.handshake ? ['https', 443] : ['http', 80]
  const host =
    setting('server_name_in_redirect') === 'on'
      ? (setting('server_name') ?? '')
      : (request.headers['host']?.replace(/:\d+$/, '').toLowerCase() ?? site.host.address)
  const hasPort = port !== defaultPort && setting('port_in_redirect') !== 'off'
  return `${scheme}://${host}${hasPort ? `:${port}` : ''}${path}`
}
