import type { ObjectView } from '#workers/contract/views.ts'

type Listed = Pick<ObjectView, 'kind' | 'name' | 'origin' | 'owner' | 'labels' | 'createdAtMs'>

const maxNames = 4
const workloads = /^(Deployment|StatefulSet|DaemonSet|CronJob|Job|ReplicaSet|Pod)$/
/** What Kubernetes and Helm write by themselves. */
const automatic = /^(Node|Event|Endpoints|EndpointSlice|Lease)\/|\/(default|kubernetes|kube-root-ca\.crt|sh\.helm\..*)$/

/**
 * Names what a cluster holds, in words that need no translation: the user's workloads, files and other objects, and then the
 * workloads that it had before `firstInputMs`.
 */
export function clusterContents(objects: readonly Listed[], files: readonly string[], firstInputMs: number): string {
  const roots = objects.filter(
    ({ kind, name, origin, owner }) => owner === '' && !origin && !automatic.test(`${kind}/${name}`),
  )
  const namesOf = (isWorkload: boolean, isUsers: boolean): string[] =>
    roots
      .filter(({ kind, createdAtMs }) => workloads.test(kind) === isWorkload && createdAtMs >= firstInputMs === isUsers)
      .map(({ name, labels }) => labels['app.kubernetes.io/instance'] ?? name)
  const names = [
    ...new Set([...namesOf(true, true), ...files.toSorted(), ...namesOf(false, true), ...namesOf(true, false)]),
  ]
  return [...names.slice(0, maxNames), ...(names.length > maxNames ? ['…'] : [])].join(', ')
}
