// On creation, merges a pod's values for matchLabelKeys and mismatchLabelKeys into its label selectors. Like mutatePodAffinity
// and mutateTopologySpreadConstraints of podStrategy.
import type { LabelSelector } from '#workers/apimachinery/meta-types.ts'
import { mapShared, withFields } from '#workers/apimachinery/share.ts'
import type { Affinity, Pod, PodAffinityTerm, PodSpec } from '../types.ts'

type Labels = Readonly<Record<string, string>>
type Selecting = Pick<PodAffinityTerm, 'labelSelector' | 'matchLabelKeys' | 'mismatchLabelKeys'>

export function withLabelValues(spec: PodSpec, { labels = {} }: Pod['metadata']): PodSpec {
  const { affinity, topologySpreadConstraints } = spec
  if (affinity === undefined && topologySpreadConstraints === undefined) return spec
  return withFields(spec, {
    ...(affinity && { affinity: affinityWith(affinity, labels) }),
    ...(topologySpreadConstraints && {
      topologySpreadConstraints: mapShared(topologySpreadConstraints, (one) => selecting(one, labels)),
    }),
  })
}

function affinityWith(affinity: Affinity, labels: Labels): Affinity {
  const of = (terms: Affinity['podAffinity']) => {
    const needed = terms?.requiredDuringSchedulingIgnoredDuringExecution
    const preferred = terms?.preferredDuringSchedulingIgnoredDuringExecution
    return (
      terms &&
      withFields(terms, {
        ...(needed && {
          requiredDuringSchedulingIgnoredDuringExecution: mapShared(needed, (term) => selecting(term, labels)),
        }),
        ...(preferred && {
          preferredDuringSchedulingIgnoredDuringExecution: mapShared(preferred, (one) =>
            withFields(one, { podAffinityTerm: selecting(one.podAffinityTerm, labels) }),
          ),
        }),
      })
    )
  }
  return withFields(affinity, { podAffinity: of(affinity.podAffinity), podAntiAffinity: of(affinity.podAntiAffinity) })
}

function selecting<T extends Selecting>(term: T, labels: Labels): T {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term
  const expressions = (keys: readonly string[], operator: 'In' | 'NotIn') =>
    keys.flatMap((key) => {
      const value = labels[key]
      return value === undefined ? [] : [{ key, operator, values: [value] }]
    })
  const added = [...expressions(matchLabelKeys, 'In'), ...expressions(mismatchLabelKeys, 'NotIn')]
  if (labelSelector === undefined || added.length === 0) return term
  const matchExpressions = [...(labelSelector.matchExpressions ?? []), ...added]
  const complete: LabelSelector = { ...labelSelector, matchExpressions }
  return { ...term, labelSelector: complete }
}
