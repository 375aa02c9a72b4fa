// Kinds that a booting cluster neither writes nor shows. Discovery, lists and watches need only their names. Their implementation
// (defaults, validation, columns and types) loads on first use.
import type { KubeObject } from '../apimachinery/object.ts'
import type { TypeTable } from '../apimachinery/schema.ts'
import type { Kind, KindImplementation } from './define-kind.ts'
import { type GivenNames, withUsualNames } from './define-kind.ts'
import { openapi } from './openapi.ts'

/** A lazy kind's `kind.ts` exports this as `implementation`. */
export type LazyImplementation = KindImplementation<KubeObject> & {
  /** Its types, as far as no other kind has them: written beside it by scripts/gen-api-types.mjs. */
  readonly types: TypeTable
}

/** Declares the implementation of a lazy kind. */
export function defineImplementation<T extends KubeObject>(
  implementation: KindImplementation<T> & { readonly types: TypeTable },
): LazyImplementation {
  return implementation as unknown as LazyImplementation
}

/**
 * Declares a lazy kind by its names: `lazyKind({…}, () => import('./kind.ts'))`. Whoever needs more of it than its names
 * waits for `open()` first; in the cluster that is only the API server, which does so in resource-handlers.ts.
 */
export function lazyKind(
  given: GivenNames,
  load: () => Promise<{ readonly implementation: LazyImplementation }>,
): Kind {
  const names = withUsualNames(given)
  let present: LazyImplementation | undefined
  const implementation = (): LazyImplementation => {
    if (present === undefined) throw new Error(`the kind ${names.kind} is not open`)
    return present
  }
  return {
    ...names,
    get isOpen() {
      return present !== undefined
    },
    async open() {
      present ??= (await load()).implementation
      Object.assign(openapi, present.types)
      return present
    },
    get defaults() {
      return implementation().defaults
    },
    get strategy() {
      return implementation().strategy
    },
    get status() {
      return implementation().status
    },
    get approval() {
      return implementation().approval
    },
    get scale() {
      return implementation().scale
    },
    get columns() {
      return implementation().columns
    },
    get rowOrder() {
      return implementation().rowOrder
    },
    get selectableFields() {
      return implementation().selectableFields
    },
    get conversion() {
      return implementation().conversion
    },
  }
}
