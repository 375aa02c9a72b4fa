// The namespace that a request goes to, from -A, -n and the scope of its resource. Like resource.Builder.
import type { Context } from '../command.ts'
import { fail } from '../errors.ts'
import type { ApiResource } from './discovery.ts'

/** The namespace to list or watch. Empty: all of them. */
export function listNamespace({ flags, client }: Context): string {
  return flags.bool('all-namespaces') ? '' : client().namespace
}

/** The namespace of an object that is given by name. -A is an error only if the resource has namespaces. */
export function objectNamespace(context: Context, resource: ApiResource): string {
  if (!resource.namespaced) return ''
  return listNamespace(context) || fail('a resource cannot be retrieved by name across all namespaces')
}
