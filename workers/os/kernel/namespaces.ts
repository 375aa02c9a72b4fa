// Linux namespaces and cgroups as /proc and lsns report them. See namespaces(7).
import type { Isolation, RunningProgram } from '../../simulation/host.ts'

/** What a runtime adds for the node view. `pod` is `namespace/name`, or empty outside of a pod. */
export type ContainerIsolation = Isolation & {
  readonly about: { readonly pod: string; readonly name: string; readonly image: string; readonly isStandIn?: boolean }
  readonly limits?: { readonly memoryBytes: number; readonly cpuMillis: number }
}

export const namespaceTypes = ['cgroup', 'user', 'uts', 'ipc', 'pid', 'net', 'mnt'] as const

const firstInitialInode = 4_026_531_835
const firstCreatedInode = 4_026_532_000

/** A namespace is identified by an inode number, derived here from the PID of the process that created it. */
export function namespaceInode(isolation: Isolation | undefined, type: (typeof namespaceTypes)[number]): number {
  const creator = isolation?.namespaces[type]
  const index = namespaceTypes.indexOf(type)
  return creator === undefined ? firstInitialInode + index : firstCreatedInode + creator * 8 + index
}

/** Undefined stands for systemd. */
export function cgroupOf(process: RunningProgram | undefined): string {
  if (!process) return '/init.scope'
  return process.container?.isolation?.cgroup ?? (process.unit ? `/system.slice/${process.unit}` : '/user.slice')
}
