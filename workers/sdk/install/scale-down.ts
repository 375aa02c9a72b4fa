// Tens of thousands of pods take many minutes to simulate, so the largest workloads of such an input are checked with a few.
import { at, type JsonObject, stringAt } from '../../apimachinery/json-value.ts'
import { type ManifestFile, readManifests } from '../../clients/kubectl/resource/manifest-reader.ts'
import { objectsIn } from '../../playground/check/classify-file.ts'

const maxPods = 5000
const samplePods = 10
const countField = /(\b(?:replicas|minReplicas|parallelism|completions)["']?\s*:\s*(?:&\S+\s+)?)(\d+)\b/g

/** It edits the text, so that findings keep their lines. */
export function scaleDown<Manifest extends { readonly text: string; readonly parsed: ManifestFile }>(
  manifests: Manifest[],
  warn: (message: string) => void,
): Manifest[] {
  const threshold = smallestCountToReduce(manifests.flatMap(({ parsed }) => objectsIn(parsed)).map(podsOf))
  if (threshold === undefined) return manifests
  return manifests.map((manifest) => {
    const text = manifest.text.replace(countField, (field, key, count) =>
      Number(count) >= threshold ? key + samplePods : field,
    )
    const parsed = readManifests(text)
    const counts = objectsIn(parsed).map(podsOf)
    for (const [index, object] of objectsIn(manifest.parsed).entries())
      if (counts[index] !== podsOf(object))
        warn(
          `${stringAt(object, 'kind')}/${stringAt(object, 'metadata', 'name')} is checked with ${counts[index]} of its ${podsOf(object)} pods, because the input has more than ${maxPods}. Whether the full number suits your nodes, quotas, policies and disruption budgets is not known.`,
        )
    return { ...manifest, text, parsed }
  })
}

function smallestCountToReduce(counts: readonly number[]): number | undefined {
  let total = counts.reduce((sum, count) => sum + count, 0)
  let smallest: number | undefined
  for (const count of counts.toSorted((a, b) => b - a)) {
    if (total <= maxPods || count <= samplePods) break
    total -= count - samplePods
    smallest = count
  }
  return smallest
}

function podsOf(object: JsonObject): number {
  const kind = stringAt(object, 'kind')
  const spec = kind === 'CronJob' ? at(object, 'spec', 'jobTemplate', 'spec') : object['spec']
  const count = (field: string, fallback = 1): number => {
    const value = at(spec, field)
    return typeof value === 'number' ? Math.max(0, value) : fallback
  }
  if (kind === 'Job' || kind === 'CronJob')
    return Math.min(count('parallelism'), count('completions', count('parallelism')))
  if (kind === 'HorizontalPodAutoscaler') return count('minReplicas')
  return /^(Deployment|StatefulSet|ReplicaSet|ReplicationController|DaemonSet|Pod)$/.test(kind) ? count('replicas') : 0
}
