// What `install` refuses before it applies anything.
import { at, isObject, type JsonObject, stringAt } from '../../apimachinery/json-value.ts'
import type { InstallOptions, Source } from '../api.ts'
import { checkKeys, invalid } from '../invalid-argument.ts'

const maxPods = 5000

export function checkArguments(sources: readonly Source[], options: InstallOptions): void {
  checkKeys(options, ['namespace', 'standIns', 'onProgress'])
  const { namespace = 'default', standIns = false, onProgress } = options
  if (typeof namespace !== 'string' || !/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(namespace))
    invalid('namespace', 'the name of a namespace', namespace)
  if (typeof standIns !== 'boolean') invalid('standIns', 'true or false', standIns)
  if (onProgress !== undefined && typeof onProgress !== 'function') invalid('onProgress', 'a function', onProgress)
  if (!Array.isArray(sources)) invalid('sources', 'an array', sources)
  for (const [index, source] of sources.entries())
    if (!isSource(source))
      invalid(`sources[${index}]`, '{ file, content }, { url } or { tool, directory, files }', source)
}

function isSource(source: unknown): boolean {
  if (!isObject(source)) return false
  const isContent = (value: unknown): boolean => typeof value === 'string' || ArrayBuffer.isView(value)
  if ('file' in source) return stringAt(source, 'file') !== '' && isContent(source['content'])
  if ('url' in source) return /^https?:\/\//.test(stringAt(source, 'url'))
  const { tool, files, values = [], set = [] } = source
  checkKeys(source, ['tool', 'directory', 'files', ...(tool === 'helm' ? ['values', 'set', 'release'] : [])])
  const lists = [isObject(files) && Object.values(files), values, set]
  return (
    (tool === 'helm' || tool === 'kustomize') &&
    stringAt(source, 'directory') !== '' &&
    lists.every((list) => Array.isArray(list) && list.every(isContent))
  )
}

export function checkPodCount(objects: readonly JsonObject[]): void {
  const total = objects.reduce((sum, object) => sum + podsOf(object), 0)
  if (total <= maxPods) return
  const largest = objects.reduce((a, b) => (podsOf(b) > podsOf(a) ? b : a))
  const name = `${stringAt(largest, 'kind')}/${stringAt(largest, 'metadata', 'name')}`
  throw new RangeError(
    `the input asks for ${total} pods, and the limit is ${maxPods}. ${name} has the most: ${podsOf(largest)}. Check it with fewer replicas.`,
  )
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
  if (kind === 'HorizontalPodAutoscaler') return count('minReplicas') - 1
  return /^(Deployment|StatefulSet|ReplicaSet|ReplicationController|DaemonSet|Pod)$/.test(kind) ? count('replicas') : 0
}
