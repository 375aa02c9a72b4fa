// The processes around containers: a shim for each pod or standalone container, and a pod's pause process.

import { newMountNamespace } from '#workers/os/fs/mounts.ts'
import { skeleton } from '#workers/os/fs/skeleton.ts'
import type { ContainerIsolation } from '#workers/os/kernel/namespaces.ts'
import type { PodSandbox } from '#workers/protocols/cri.ts'
import type { ChildProcess, ContainerScope, Host, PidNamespace } from '#workers/simulation/host.ts'
import { idleProgram } from '#workers/simulation/idle-program.ts'

export type CgroupDriver = 'systemd' | 'cgroupfs'

/** Where a container's processes are placed. */
export type Placement = {
  readonly namespace: string
  readonly cgroupDriver: CgroupDriver
  readonly shim: ChildProcess
  /** Holds the pod's network, IPC and UTS namespaces. */
  readonly pause?: ChildProcess | undefined
  /** The PID namespace of the pause process. */
  readonly podPids?: PidNamespace | undefined
}

const pauseUid = 65_535

/** The shim is the parent of the containers, and outlives containerd. */
export function startShim(host: Host, namespace: string, id: string, socket: string): ChildProcess {
  return host.processes.run('containerd-shim', idleProgram, {
    calledAs: '/usr/bin/containerd-shim-runc-v2',
    args: ['-namespace', namespace, '-id', id, '-address', socket],
    parent: 'init',
    quiet: true,
  })
}

export function startPause(host: Host, sandbox: PodSandbox, placement: Placement): Placement {
  const scope = new PauseScope(sandbox, placement)
  const pause = host.processes.run('pause', idleProgram, {
    calledAs: '/pause',
    container: scope,
    parent: placement.shim,
    address: sandbox.ip || host.address,
    uid: pauseUid,
    fs: () => {
      const fs = newMountNamespace(host.fs, skeleton, () => undefined)
      fs.root.mount.readOnly = true
      return fs.with({ credentials: { uid: pauseUid, gid: pauseUid, groups: [] } })
    },
    quiet: true,
  })
  scope.pid = pause.pid
  // The threads of runc init have used the next IDs.
  scope.pids.lastPid = 6
  const { namespace, cgroupDriver, shim } = placement
  return { namespace, cgroupDriver, shim, pause, podPids: scope.pids }
}

class PauseScope implements ContainerScope {
  readonly pids: PidNamespace = { lastPid: 0 }
  readonly initHandlesSignals = true
  readonly #sandbox: PodSandbox
  readonly #placement: Placement
  hostname: string
  pid = 0

  constructor(sandbox: PodSandbox, placement: Placement) {
    this.#sandbox = sandbox
    this.#placement = placement
    this.hostname = sandbox.config.hostname
  }

  program(): undefined {
    return undefined
  }

  get isolation(): ContainerIsolation {
    const { pid } = this
    const { id, ip, config } = this.#sandbox
    const network = ip === '' ? undefined : pid
    return {
      about: { pod: `${config.metadata.namespace}/${config.metadata.name}`, name: 'pause', image: '' },
      cgroup: cgroupPath(this.#placement, config.cgroupParent, id),
      namespaces: { net: network, uts: network, ipc: pid, pid, mnt: pid, cgroup: pid },
    }
  }
}

/**
 * With the systemd driver each level is a slice that repeats the names above it: `/kubepods/burstable/pod1-2` becomes
 * `/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod1_2.slice`. Like the kubelet's CgroupName.ToSystemd.
 */
export function cgroupPath({ namespace, cgroupDriver }: Placement, parent: string | undefined, id: string): string {
  const isDocker = namespace === 'moby'
  if (cgroupDriver === 'cgroupfs') return `${parent ?? (isDocker ? '/docker' : `/${namespace}`)}/${id}`
  const names = (parent ?? 'system').replaceAll('.slice', '').replaceAll('-', '_').split('/').filter(Boolean)
  const slices = names.map((_, depth) => `/${names.slice(0, depth + 1).join('-')}.slice`).join('')
  return `${slices}/${isDocker ? 'docker' : 'cri-containerd'}-${id}.scope`
}
