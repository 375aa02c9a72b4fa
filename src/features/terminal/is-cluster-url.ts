import { isLocalHost } from '#common/download/url-policy.ts'
import type { ObjectView } from '#workers/contract/views.ts'

/** Whether a printed URL leads into the simulation. A real tab would send its request to the user's own network, or to a stranger. */
export function isClusterUrl(url: string, objects: Iterable<Pick<ObjectView, 'kind' | 'name' | 'hosts'>>): boolean {
  const host = new URL(url).hostname.replace(/\.$/, '')
  const isMeant = (pattern: string): boolean =>
    pattern.startsWith('*.') ? host.endsWith(pattern.slice(1)) : host === pattern
  return (
    isLocalHost(host) ||
    // A Service is also known as NAME.NAMESPACE.
    [...objects].some(
      ({ kind, name, hosts = [] }) =>
        (kind === 'Namespace' && host.replace(/^[^.]+\./, '') === name) || hosts.some(isMeant),
    )
  )
}
