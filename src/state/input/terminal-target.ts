// The command that opens a shell on something in the diagram. It is typed in full, so that the user learns it.

import type { Target } from '#workers/contract/target.ts'
import type { MachineRole } from '#workers/contract/topology.ts'
import { currentCluster } from '../cluster/cluster-store.ts'

/** The other roles represent services and users outside the cluster. */
const sshRoles: readonly MachineRole[] = ['control-plane', 'worker', 'etcd', 'load-balancer']

/** Empty for the laptop, where every tab starts. Undefined if the target has no shell. */
export function shellCommandFor(target: Target | undefined): string | undefined {
  if (target?.type === 'machine') return loginTo(target.name)
  if (target?.type === 'component') return loginTo(target.id.split('/')[0] ?? '')
  const object = target?.type === 'object' ? currentCluster().objects.get(target.uid) : undefined
  if (object?.node) return loginTo(object.name)
  return object?.pod && `kubectl exec -it ${object.name} -n ${object.namespace} -- sh`
}

function loginTo(name: string): string | undefined {
  const role = currentCluster().machines.get(name)?.role
  if (role === 'laptop') return ''
  return role && sshRoles.includes(role) ? `ssh ${name}` : undefined
}
