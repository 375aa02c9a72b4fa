import type { ObjectKey } from '../../contract/problems.ts'

/** As reports print an object, and as a ClusterDescription names it. */
export function objectText({ kind, namespace, name }: ObjectKey): string {
  return [kind, namespace, name].filter(Boolean).join('/')
}
