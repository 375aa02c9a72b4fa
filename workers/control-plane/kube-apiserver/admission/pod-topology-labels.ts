// Copies the zone and region labels of a pod's node to the pod, overwriting its own. This happens on creation if the
// pod names its node, and otherwise on binding. Like plugin/pkg/admission/podtopologylabels.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import type { AdmissionPlugin } from './admission.ts'

export const podTopologyLabels: AdmissionPlugin = {
  name: 'PodTopologyLabels',
  admit: ({ kind, operation }, object, lookup) => {
    if (kind.group !== '' || kind.plural !== 'pods' || operation !== 'CREATE') return object
    const { metadata, spec } = object as Pod
    const labels = spec?.nodeName && topologyLabelsOf(lookup.get('nodes', '', '', spec.nodeName))
    return labels ? { ...object, metadata: { ...metadata, labels: { ...metadata.labels, ...labels } } } : object
  },
}

const topologyLabels = ['topology.kubernetes.io/region', 'topology.kubernetes.io/zone']

export function topologyLabelsOf(node: KubeObject | undefined): Readonly<Record<string, string>> | undefined {
  const found = Object.entries(node?.metadata.labels ?? {}).filter(([label]) => topologyLabels.includes(label))
  return found.length === 0 ? undefined : Object.fromEntries(found)
}
