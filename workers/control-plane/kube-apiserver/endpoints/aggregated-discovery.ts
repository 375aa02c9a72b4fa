// Aggregated discovery: all groups, versions and resources in one response. Like
// apiserver/pkg/endpoints/discovery/aggregated.
import type { Kind } from '#workers/apis/define-kind.ts'
import type { AggregatedApis } from '../aggregation/added-apis.ts'
import { subresourcesOf } from '../subresources/subresources.ts'
import { type GroupVersion, kindsOf, versionsOf } from './group-versions.ts'

export function aggregatedList(kinds: readonly Kind[], groups: readonly string[], more?: AggregatedApis): object {
  const own = groups.map((group) => ({
    metadata: group === '' ? {} : { name: group },
    versions: versionsOf(kinds, group).map((version) => ({
      version,
      resources: aggregatedResources(kinds, { group, version }),
      freshness: 'Current',
    })),
  }))
  return {
    kind: 'APIGroupDiscoveryList',
    apiVersion: 'apidiscovery.k8s.io/v2',
    metadata: {},
    items: more?.groups(own, true) ?? own,
  }
}

function aggregatedResources(kinds: readonly Kind[], where: GroupVersion): object[] {
  const own = kindsOf(kinds, where).map((kind) => {
    // A built-in resource leaves its own group and version empty. A custom resource spells them out.
    const home = kind.custom ? where : { group: '', version: '' }
    const subresources = subresourcesOf(kind).map(({ name, kind: type, verbs, ...other }) => ({
      subresource: name,
      responseKind: { ...home, ...(other.group && { group: other.group, version: other.version }), kind: type },
      verbs,
    }))
    return {
      resource: kind.plural,
      responseKind: { ...home, kind: kind.kind },
      scope: kind.namespaced ? 'Namespaced' : 'Cluster',
      singularResource: kind.singular,
      verbs: kind.verbs,
      ...(kind.shortNames.length === 0 ? {} : { shortNames: kind.shortNames }),
      ...(kind.categories.length === 0 ? {} : { categories: kind.categories }),
      ...(subresources.length === 0 ? {} : { subresources }),
    }
  })
  if (where.group !== '') return own
  const responseKind = { group: '', version: '', kind: 'Binding' }
  const binding = {
    resource: 'bindings',
    responseKind,
    scope: 'Namespaced',
    singularResource: 'binding',
    verbs: ['create'],
  }
  return [binding, ...own]
}
