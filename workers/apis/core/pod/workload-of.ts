import type { Pod } from '../types.ts'

/** The object that a user knows a pod by: its Deployment, any other owner, or else the pod itself. */
export function workloadOf({ metadata }: Pod): { readonly kind: string; readonly name: string } {
  const { kind, name } = metadata.ownerReferences?.[0] ?? { kind: 'Pod', name: metadata.name }
  const hash = kind === 'ReplicaSet' && metadata.labels?.['pod-template-hash']
  return hash ? { kind: 'Deployment', name: name.slice(0, -hash.length - 1) } : { kind, name }
}
