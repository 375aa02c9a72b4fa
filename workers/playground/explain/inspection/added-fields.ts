// Lists the fields that the API server added to a new object, each with its source: an admission plugin, the defaults, an
// allocator or the registry strategy.
import { isObject } from '#workers/apimachinery/json-value.ts'
export type AddedField = { readonly path: string; readonly value: string; readonly by: string }

const maxFields = 60
const maxValueLength = 120

/** Fields that only one admission plugin fills in, by their path. */
const owners: readonly (readonly [RegExp, string])[] = [
  [/^spec\.(serviceAccountName|serviceAccount|imagePullSecrets)$/, 'ServiceAccount'],
  [/^spec\.volumes.*kube-api-access/, 'ServiceAccount'],
  [/volumeMounts.*kube-api-access/, 'ServiceAccount'],
  [/^spec\.(priority|preemptionPolicy)$/, 'Priority'],
  [/^spec\.tolerations.*(not-ready|unreachable)/, 'DefaultTolerationSeconds'],
  [/^spec\.storageClassName$/, 'DefaultStorageClass'],
  [/^spec\.ingressClassName$/, 'DefaultIngressClass'],
  [/^spec\.taints/, 'TaintNodesByCondition'],
  [/^metadata\.finalizers.*(pvc-protection|pv-protection)/, 'StorageObjectInUseProtection'],
  [/^spec\.overhead/, 'RuntimeClass'],
  [/^metadata\.annotations.*kubernetes\.io\/limit-ranger/, 'LimitRanger'],
  [/^metadata\./, 'strategy'],
  [/^status/, 'strategy'],
  [/^spec\.(clusterIPs?|ipFamilies|ipFamilyPolicy|ports.*nodePort)/, 'allocator'],
]

/** Fields of `stored` that `sent` does not have, outermost only. */
export function addedFields(sent: unknown, stored: unknown): readonly AddedField[] {
  const found: AddedField[] = []
  walk(sent, stored, '', found)
  return found
}

function walk(sent: unknown, stored: unknown, path: string, found: AddedField[]): void {
  if (found.length >= maxFields || path === 'metadata.managedFields') return
  if (sent === undefined) {
    found.push(fieldOf(path, stored))
    return
  }
  if (Array.isArray(stored) && Array.isArray(sent)) {
    for (const [index, item] of stored.entries()) walk(partner(sent, item, index), item, `${path}[${index}]`, found)
    return
  }
  if (!isObject(stored) || !isObject(sent)) return
  for (const [name, value] of Object.entries(stored))
    if (value !== undefined)
      walk(Object.hasOwn(sent, name) ? sent[name] : undefined, value, path === '' ? name : `${path}.${name}`, found)
}

/** The sent item with the same name or, for an unnamed item, at the same index. */
function partner(sent: readonly unknown[], item: unknown, index: number): unknown {
  if (!isObject(item) || typeof item['name'] !== 'string') return sent[index]
  return sent.find((one) => isObject(one) && one['name'] === item['name'])
}

function fieldOf(path: string, value: unknown): AddedField {
  const text = JSON.stringify(value)
  const whole = `${path} ${text}`
  const by = owners.find(([pattern]) => pattern.test(path) || pattern.test(whole))?.[1] ?? 'defaults'
  return { path, value: text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text, by }
}
