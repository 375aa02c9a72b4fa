// Says what a write changed, in the field names that a user would look up.
import { deepEqual } from '../../apimachinery/deep-equal.ts'
import { isObject } from '../../apimachinery/json-value.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import { shortList } from './object-facts.ts'

type Difference = { readonly path: readonly string[]; readonly value: unknown }

const bookkeeping =
  /^(resourceVersion|generation|managedFields|serviceAccount|sessionAffinityConfig|kubectl\.kubernetes\.io\/last-applied-configuration|deployment\.kubernetes\.io\/revision|deprecated\.daemonset\.template\.generation)$/
/** Of many changes, these are named first. */
const decisive = /^(image$|replicas|selector|nodeSelector|affinity|tolerations|updateStrategy)/
const maxValueLength = 40

/** `value` is the new one if a single short field has changed, and never that of a Secret. */
export function changedFields(before: KubeObject, after: KubeObject): { fields: string; value: string } {
  const all = [...differences(before, after, [])]
  const inBody = all.filter(({ path }) => path[0] !== 'metadata')
  // The API server fills in a Service's other fields when its type changes.
  const ofType = inBody.filter(({ path }) => after.kind === 'Service' && path.join('.') === 'spec.type')
  inBody.sort((a, b) => +decisive.test(fieldName(b.path)) - +decisive.test(fieldName(a.path)))
  const found = [ofType, inBody].find((some) => some.length > 0) ?? all
  const only = found.length === 1 && after.kind !== 'Secret' ? found[0]?.value : undefined
  const value = typeof only === 'string' || typeof only === 'number' || typeof only === 'boolean' ? String(only) : ''
  return {
    fields: shortList([
      ...new Set(
        found.map(({ path }) =>
          fieldName(path)
            .split('.', found.length > 1 && path[0] === 'spec' ? 1 : undefined)
            .join('.'),
        ),
      ),
    ]),
    value: value.length > maxValueLength || value.includes('\n') ? '' : value,
  }
}

/** `spec.template.spec.containers.image` is `image`. */
function fieldName(path: readonly string[]): string {
  if (path.at(-1) === 'kubectl.kubernetes.io/restartedAt') return 'restartedAt'
  return path.join('.').replace(/^((spec|template|jobTemplate|metadata|containers)\.)+/, '')
}

function* differences(before: unknown, after: unknown, path: readonly string[]): Generator<Difference> {
  if (deepEqual(before, after)) return
  const [old, now] = [before ?? {}, after ?? {}]
  if (Array.isArray(old) && Array.isArray(now) && old.length === now.length && now.every(isObject))
    for (const [index, item] of now.entries()) yield* differences(old[index], item, path)
  else if (isObject(old) && isObject(now)) {
    for (const key of Object.keys({ ...old, ...now }))
      if (!bookkeeping.test(key)) yield* differences(old[key], now[key], [...path, key])
  } else yield { path, value: after ?? (before === true ? false : undefined) }
}
