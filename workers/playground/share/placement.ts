// Choices that give the receiver's pods the names and nodes of the sender's.
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { Pod, PodTemplateSpec } from '../../apis/core/types.ts'
import { podTemplateHash } from '../../apis/pod-template-hash.ts'
import type { RecordedChoice } from '../../contract/recording.ts'
import { originOf } from '../projection/origin-of.ts'
import type { Bundle } from './bundle.ts'
import { byId, idOf } from './present.ts'
import { revisionOf, workloadsIn } from './workloads.ts'

/** Each pod adds about 15 characters to a link. The scheduler places those of a larger cluster by itself. */
const maxPods = 300

/** The pods of add-ons are placed first, before it is known which values the others have. */
export function placementOf(objects: readonly KubeObject[], bundle: Bundle, ofAddOns: boolean): RecordedChoice[] {
  const stored = byId(objects)
  const workloads = [...workloadsIn(objects)].flatMap(([id, one]) =>
    bundle.manifests[id] && one.object.kind !== 'DaemonSet' ? one : [],
  )
  if (workloads.flatMap(({ pods }) => pods).length > maxPods) return []
  const pods = workloads
    .flatMap(({ object, pods }) => ((originOf(object, object) !== undefined) === ofAddOns ? pods : []))
    .toSorted((a, b) => rankOf(a) - rankOf(b))
  const names: RecordedChoice[] = []
  const nodes: RecordedChoice[] = []
  for (const pod of pods) {
    const { namespace, generateName } = pod.metadata
    const name = ofAddOns ? pod.metadata.name : sharedPodName(pod, stored, bundle)
    if (generateName && controllerOf(pod)?.kind !== 'StatefulSet')
      names.push([0, `name pods/${namespace}/${name.slice(0, -5)}`, name.slice(-5)])
    if (pod.spec.nodeName) nodes.push([0, `node ${namespace}/${name}`, pod.spec.nodeName])
  }
  return [...names, ...nodes]
}

/** A replaced value changes the hash of its template. */
export function sharedPodName(pod: Pod, stored: ReadonlyMap<string, KubeObject>, { templates }: Bundle): string {
  const { name, labels } = pod.metadata
  const revision = revisionOf(pod, stored)
  const template = revision && templates[idOf(revision)]
  const hash = labels?.['pod-template-hash']
  return template && hash ? name.replace(hash, podTemplateHash(template as PodTemplateSpec)) : name
}

/** The order in which the stages create pods. */
function rankOf({ metadata, spec }: Pod): number {
  return spec.nodeName ? Number(metadata.deletionTimestamp !== undefined) : 2
}
