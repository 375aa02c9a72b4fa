// What a write has changed of an object, told in each version that somebody owns fields in: what one version has a field
// for can be a list's element in another. Like structured-merge-diff/merge/update.go.
import type { KubeObject } from '../../../apimachinery/object.ts'
import { compare, type Difference } from '../../../apimachinery/structured-merge/compare.ts'
import type { FieldSet } from '../../../apimachinery/structured-merge/field-set.ts'
import { type MergeType, mergeTypeOf } from '../../../apimachinery/structured-merge/merge-type.ts'
import { apiVersionOf, conversionOf, type Kind } from '../../../apis/define-kind.ts'
import { kinds } from '../../../apis/kinds.ts'
import { openapi } from '../../../apis/openapi.ts'

/** The change as who owns fields in `apiVersion` sees it. */
export type ChangeIn = (apiVersion: string | undefined) => Difference

/** Leaves out what is `ignored`. */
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

/** The same objects in another version, if anybody has opened that. */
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
