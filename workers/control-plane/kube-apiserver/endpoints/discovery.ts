// Discovery of the groups, versions and resources that the server serves. The aggregated form is in
// aggregated-discovery.ts. Like apiserver/pkg/endpoints/discovery.
import { apiVersionOf, type Kind } from '#workers/apis/define-kind.ts'
import type { Server } from '../server.ts'
import { storageVersionHash } from '../storage/storage-version-hash.ts'
import { subresourcesOf } from '../subresources/subresources.ts'
import { type GroupVersion, kindsOf, versionsOf } from './group-versions.ts'
import type { RequestContext } from './request-context.ts'

/** The order of groups in discovery. The core group is served separately, under /api. */
const groupOrder = [
  'apiregistration.k8s.io',
  'apps',
  'events.k8s.io',
  'authentication.k8s.io',
  'authorization.k8s.io',
  'autoscaling',
  'batch',
  'certificates.k8s.io',
  'networking.k8s.io',
  'policy',
  'rbac.authorization.k8s.io',
  'storage.k8s.io',
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'scheduling.k8s.io',
  'coordination.k8s.io',
  'node.k8s.io',
  'discovery.k8s.io',
  'resource.k8s.io',
  'flowcontrol.apiserver.k8s.io',
]

/** Loaded lazily: kubectl and other current clients request it, but no component does during boot. */
const aggregatedForm = () => import('./aggregated-discovery.ts')

/** Returns false if the path is not a discovery path. */
export function serveDiscovery(server: Server, securePort: number, context: RequestContext): boolean {
  const body = bodyOf(server, securePort, context)
  if (body === undefined) return false
  const aggregated = typeof body === 'object' && 'items' in body
  const type = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'
  context.respond(200, body, aggregated ? { 'content-type': type } : {})
  return true
}

function bodyOf(server: Server, securePort: number, { info, request }: RequestContext): object | undefined {
  const { kinds, host } = server
  const parts = info.path.split('/').filter((part) => part !== '')
  const wantsAggregated = isAggregated(request.headers['accept'] ?? '')
  const [root, first, second, ...rest] = parts
  if (rest.length > 0) return undefined
  if (root === undefined) return undefined
  if (root === 'api' && second === undefined) {
    if (first !== undefined) return resourceList(server, { group: '', version: first })
    if (wantsAggregated) return server.parts.need(aggregatedForm).aggregatedList(kinds, [''])
    const address = { clientCIDR: '0.0.0.0/0', serverAddress: `${host.address}:${securePort}` }
    return { kind: 'APIVersions', versions: ['v1'], serverAddressByClientCIDRs: [address] }
  }
  if (root !== 'apis') return undefined
  const groups = groupsOf(kinds)
  if (first === undefined) {
    if (wantsAggregated) return server.parts.need(aggregatedForm).aggregatedList(kinds, groups, server.aggregated)
    const own = groups.map((group) => groupOf(kinds, group))
    return { kind: 'APIGroupList', apiVersion: 'v1', groups: server.aggregated?.groups(own, false) ?? own }
  }
  if (!groups.includes(first)) return undefined
  if (second !== undefined) return resourceList(server, { group: first, version: second })
  return { kind: 'APIGroup', apiVersion: 'v1', ...groupOf(kinds, first) }
}

function isAggregated(accept: string): boolean {
  const first = accept.split(',', 1)[0] ?? ''
  return first.includes('as=APIGroupDiscoveryList') && /;v=v2(;|$)/.test(`${first};`)
}

/** Groups of custom resources come last, by name. */
function groupsOf(kinds: readonly Kind[]): string[] {
  const present = new Set([...kinds.map(({ group }) => group)])
  const custom = [...present].filter((group) => group !== '' && !groupOrder.includes(group))
  return [...groupOrder.filter((group) => present.has(group)), ...custom.sort()]
}

function groupOf(kinds: readonly Kind[], group: string) {
  const versions = versionsOf(kinds, group).map((version) => ({
    groupVersion: apiVersionOf({ group, version }),
    version,
  }))
  return { name: group, versions, preferredVersion: versions[0] }
}

const bindings = { name: 'bindings', singularName: 'binding', namespaced: true, kind: 'Binding', verbs: ['create'] }

function resourceList(server: Server, where: GroupVersion): object | undefined {
  const found = kindsOf(server.kinds, where)
  if (found.length === 0) return undefined
  const own = found.flatMap((kind) => [resourceOf(server, kind), ...subresourceEntries(kind)])
  const resources = where.group === '' ? [bindings, ...own] : own
  const head = where.group === '' ? {} : { apiVersion: 'v1' }
  return { kind: 'APIResourceList', ...head, groupVersion: apiVersionOf(where), resources }
}

function resourceOf(server: Server, resource: Kind) {
  const { plural, singular, namespaced, kind, verbs, shortNames, categories, isVirtual } = resource
  const stored = resource.storedAs ?? server.registry(resource.group, plural)?.kind ?? resource
  return {
    name: plural,
    singularName: singular,
    namespaced,
    kind,
    verbs,
    ...(shortNames.length === 0 ? {} : { shortNames }),
    ...(categories.length === 0 ? {} : { categories }),
    ...(isVirtual ? {} : { storageVersionHash: storageVersionHash(stored) }),
  }
}

function subresourceEntries(kind: Kind) {
  return subresourcesOf(kind).map(({ name, group, version, kind: type, verbs }) => ({
    name: `${kind.plural}/${name}`,
    singularName: '',
    namespaced: kind.namespaced,
    ...(group === undefined ? {} : { group, version }),
    kind: type,
    verbs,
  }))
}

export function groupVersionsOf(kinds: readonly Kind[]): GroupVersion[] {
  return groupsOf(kinds).flatMap((group) => versionsOf(kinds, group).map((version) => ({ group, version })))
}
