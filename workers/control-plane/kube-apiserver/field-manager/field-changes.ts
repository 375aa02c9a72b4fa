// Computes the fields that a write changed, in each API version in which a manager owns fields. A field in one version
// can be a list element in another. Like structured-merge-diff/merge/update.go.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { compare, type Difference } from '#workers/apimachinery/structured-merge/compare.ts'
import type { FieldSet } from '#workers/apimachinery/structured-merge/field-set.ts'
import { type MergeType, mergeTypeOf } from '#workers/apimachinery/structured-merge/merge-type.ts'
import { apiVersionOf, conversionOf, type Kind } from '#workers/apis/define-kind.ts'
import { kinds } from '#workers/apis/kinds.ts'
import { openapi } from '#workers/apis/openapi.ts'

/** The change as seen by a manager whose fields are in `apiVersion`. */
export type ChangeIn = (apiVersion: string | undefined) => Difference

/** Omits the `ignored` fields. */
export function changesOf(kind: Kind, ignored: FieldSet, before: object, after: object): ChangeIn {
  const differenceIn = (one: Kind, from: object, to: object): Difference => {
    const { changed, removed } = compare(mergeTypeOfKind(one), from, to)
    return { changed: changed.recursiveDifference(ignored), removed: removed.recursiveDifference(ignored) }
  }
  const own = differenceIn(kind, before, after)
  return (apiVersion) => {
    const other = apiVersion === apiVersionOf(kind) ? undefined : versionOf(kind, apiVersion)
    if (other === undefined) return own
    const convert = (object: object) => converted(kind, other, object as KubeObject)
    return differenceIn(other, convert(before), convert(after))
  }
}

export function mergeTypeOfKind(kind: Kind): MergeType {
  return kind.custom?.mergeType ?? mergeTypeOf(openapi, kind.schema)
}

/** The kind for another version of the same objects, if its code has been loaded. */
function versionOf(kind: Kind, apiVersion: string | undefined): Kind | undefined {
  const stored = kind.storedAs ?? kind
  return kinds.find(
    (one) => (one.storedAs ?? one) === stored && apiVersionOf(one) === apiVersion && one.isOpen !== false,
  )
}

function converted(from: Kind, to: Kind, object: KubeObject): KubeObject {
  const stored = conversionOf(from)?.toStorage(object) ?? object
  return conversionOf(to)?.fromStorage(stored) ?? stored
}
