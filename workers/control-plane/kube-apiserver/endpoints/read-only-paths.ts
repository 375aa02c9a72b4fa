// The non-resource paths that accept only GET. Like the web services in apiserver/pkg/server/routes and
// pkg/endpoints/discovery. Other paths, such as health and metrics, accept any method.
import type { Server } from '../server.ts'

const readOnly = /^\/(version|api(\/v1)?|\.well-known\/openid-configuration|openid\/v1\/jwks)\/?$/
const ofGroup = /^\/apis\/([^/]+)(?:\/([^/]+))?\/?$/

export function isReadOnly({ kinds }: Server, path: string): boolean {
  const [, group, version] = ofGroup.exec(path) ?? []
  const isServed = kinds.some(
    (kind) => kind.group === group && !kind.custom && (version === undefined || kind.version === version),
  )
  return isServed || readOnly.test(path)
}
