// Decides whether a file is applied. In doubt it is, because skipping a broken manifest would pass the check.
import { isObject, type JsonObject, listAt, stringAt } from '../../apimachinery/json-value.ts'
import { isEmptyList, type ManifestFile } from '../../clients/kubectl/resource/manifest-reader.ts'

/** Configuration that looks like an object, but that no API server takes. */
const toolGroups =
  /^(skaffold|kind\.(x-k8s|sigs\.k8s)\.io|(kustomize|kubelet|kubeproxy|kubescheduler|apiserver)\.config\.k8s\.io|(kubeadm|audit)\.k8s\.io|k3d\.io|eksctl\.io|backstage\.io|kpt\.dev|ctlptl\.dev)\//
/** These may have templates, tags or comments that a manifest cannot have. */
const toolFiles =
  /(^|[/\\])(values|(docker-)?compose|\.gitlab-ci|mkdocs|helmfile|[jt]sconfig)([.-][^/\\]*)?\.(ya?ml|json)$/

/** Undefined for a manifest or a description. */
export function skipReason(file: string, text: string, { documents, errors }: ManifestFile): string | undefined {
  const values = documents.map(({ value }) => value).filter((value) => !isEmptyList(value))
  if (errors.length > 0) {
    const isList = errors.every(({ message }) => message.includes('cannot unmarshal array'))
    const isForeign = (isList || toolFiles.test(file)) && !/\b(apiVersion|kind)["']?\s*:/.test(text)
    return isForeign ? 'not a Kubernetes manifest' : undefined
  }
  if (values.length === 0) return 'no objects'
  if (values.every((value) => stringAt(value, 'kind').startsWith('ENC['))) return 'encrypted as a whole'
  return values.some(resemblesObject) ? undefined : 'not a Kubernetes manifest'
}

function resemblesObject(value: JsonObject): boolean {
  const { apiVersion, kind } = value
  if (toolGroups.test(stringAt(value, 'apiVersion')) || (kind === 'Config' && apiVersion === 'v1')) return false
  const keys = Object.keys(value).map((key) => key.toLowerCase().replace(/[^a-z]/g, ''))
  const count = keys.filter((key) => ['apiversion', 'kind', 'metadata', 'spec'].includes(key)).length
  // A chart's values can have `kind` among many other keys, and Grafana's files have `apiVersion: 1`.
  return count > 1 || (count === 1 && keys.length <= 2 && typeof apiVersion !== 'number')
}

/** With the items of a List in its place. */
export function objectsIn({ documents }: ManifestFile): JsonObject[] {
  return documents.flatMap(({ value }) =>
    stringAt(value, 'kind').endsWith('List') ? listAt(value, 'items').filter(isObject) : [value],
  )
}
