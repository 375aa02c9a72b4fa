// What a drain involves: the nodes that pods leave and move to, and the budget that holds them back.
import { matchesLabelSelector } from '#workers/apimachinery/label-selector.ts'
import type { Node } from '#workers/apis/core/types.ts'
import type { PodDisruptionBudget } from '#workers/apis/policy/types.ts'
import type { PodGroup, WorkloadModel } from '#workers/contract/view-models/workload.ts'
import type { KubeApiRequest } from '#workers/protocols/kube-api.ts'
import { isBlockedEviction } from '../blocked-eviction.ts'
import { nameOf, type ViewContext } from '../view-context.ts'
import { templateOf, type Workload } from './workload.ts'

const maxNodes = 4
/** kubectl tries again after five seconds. */
const rejectionShownMs = 5500

export function disruptionOf(
  context: ViewContext,
  workload: Workload,
  groups: readonly PodGroup[],
): Pick<WorkloadModel, 'budget' | 'nodes'> {
  const pods = groups.flatMap(({ slots }) => slots.flatMap(({ pod }) => pod ?? []))
  const budget = context
    .list<PodDisruptionBudget>('PodDisruptionBudget', workload.metadata.namespace)
    .find(({ spec }) => matchesLabelSelector(spec?.selector, templateOf(workload)?.metadata?.labels))
  const nodes = context
    .list<Node>('Node')
    .filter((node) => pods.some((pod) => pod.node === node.metadata.name) || !isReserved(node))
    .map((node) => ({ ...nameOf(node), isCordoned: node.spec?.unschedulable === true }))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
  const hasNodes = (budget || nodes.some(({ isCordoned }) => isCordoned)) && nodes.length <= maxNodes
  const refused = budget ? refusedEvictions(context, workload.metadata.namespace ?? '') : []
  const { minAvailable, maxUnavailable } = budget?.spec ?? {}
  return {
    ...(hasNodes && workload.kind === 'Deployment' && { nodes }),
    ...(budget && {
      budget: {
        ...nameOf(budget),
        rule: maxUnavailable === undefined ? `minAvailable ${minAvailable ?? 0}` : `maxUnavailable ${maxUnavailable}`,
        allowed: budget.status?.disruptionsAllowed ?? 0,
        protected: pods
          .filter(({ name, look }) => look !== 'terminating' && refused.includes(name))
          .map(({ uid }) => uid),
      },
    }),
  }
}

/** Such as a control plane node. The taints that Kubernetes sets for a cordon or a condition do not count. */
function isReserved({ spec }: Node): boolean {
  return (spec?.taints ?? []).some(
    ({ key, effect }) => effect === 'NoSchedule' && !key.startsWith('node.kubernetes.io/'),
  )
}

/** The names of the pods whose eviction was rejected in the last seconds. */
function refusedEvictions(context: ViewContext, namespace: string): readonly string[] {
  const exchanges = new Set<number>()
  const names: string[] = []
  for (const record of context.recent(rejectionShownMs)) {
    if (record.type !== 'message' || record.protocol !== 'kube-api') continue
    if (isBlockedEviction(record)) exchanges.add(record.exchange)
    if (record.part !== 'request' || !exchanges.has(record.exchange)) continue
    const [, inNamespace, name = ''] =
      /namespaces\/([^/]+)\/pods\/([^/]+)/.exec((record.payload as KubeApiRequest).path) ?? []
    if (inNamespace === namespace) names.push(name)
  }
  return names
}
