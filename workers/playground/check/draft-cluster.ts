// Writes the ClusterDescription that a user starts from: everything that the application needs and does not bring.
import { Document, isScalar, visit } from 'yaml'
import type { ConfigMap } from '../../apis/core/types.ts'
import type { Problem } from '../../contract/problems.ts'
import type { TopologyMachine } from '../../contract/topology.ts'
import { type ClusterDescription, fieldsByKind, type NodePool } from '../../well-known/cluster-description.ts'
import { keyFor } from '../problems/finding.ts'
import { standInLabel } from '../stand-in-label.ts'
import type { ViewContext } from '../views/view-context.ts'
import { describedCluster, entryFor, type Requirement, requirementOf } from './described-cluster.ts'
import { poolsFor, poolsOf } from './node-pools.ts'
import { accepts } from './sort-findings.ts'

const acceptExample = `# accept:
#   - cause: missing-key
#     object: Deployment/default/web
#     reason: The release pipeline adds this key.
`

/** It extends the description in effect, if there is one. `addedPools` are the stand-ins for nodes. */
export function draftCluster(
  context: ViewContext,
  machines: readonly TopologyMachine[],
  findings: readonly Problem[],
  addedPools?: readonly NodePool[],
): string {
  const accepted = describedCluster(context)?.value.accept ?? []
  const lacking = findings.filter((one) => one.basis === 'cluster' && !accepted.some((entry) => accepts(entry, one)))
  const pools =
    addedPools ??
    poolsFor(
      lacking.flatMap(({ needs }) => needs?.nodes ?? []),
      1,
    )
  const nodePools = [...poolsOf(machines), ...pools]
  let draft: ClusterDescription = { ...(nodePools.length > 0 && { nodePools }), ...describedCluster(context)?.value }
  for (const wanted of [...lacking.flatMap((one) => requirementOf(one) ?? []), ...standInsIn(context)]) {
    const { field, ...entry } = wanted
    if (!entryFor(draft, wanted))
      draft = { ...draft, [field]: [...(draft[field] ?? []), entry.namespace ? entry : entry.name] }
  }
  // Manifests are read as YAML 1.1, where a label's value `yes` needs quotes.
  const document = new Document(
    { apiVersion: 'wheelhouse/v1', kind: 'ClusterDescription', ...draft },
    { version: '1.1', aliasDuplicateObjects: false },
  )
  visit(document, {
    Seq(_key, list) {
      list.flow = list.items.every(isScalar)
    },
  })
  return document.toString({ flowCollectionPadding: false, lineWidth: 120 }) + (draft.accept ? '' : acceptExample)
}

/** The findings of these are gone. What a stand-in needs for itself is named `stand-in`, or is in such a namespace. */
function standInsIn(context: ViewContext): Requirement[] {
  const hasBalancer = context.list('IPAddressPool').some(({ metadata }) => metadata.labels?.[standInLabel])
  const objects = Object.keys(fieldsByKind)
    .flatMap((kind) => context.list<ConfigMap>(kind))
    .filter(
      ({ metadata }) =>
        metadata.labels?.[standInLabel] && !`${metadata.namespace}/${metadata.name}`.includes('stand-in'),
    )
    .flatMap(
      (object) =>
        requirementOf({
          cause: 'missing-object',
          missing: keyFor(object),
          needs: { keys: Object.keys(object.data ?? {}) },
        }) ?? [],
    )
  return hasBalancer ? [...objects, { field: 'features', name: 'loadBalancer' }] : objects
}
