// A machine's container runtime, for the inspector.

/** A daemon that a container start passes through before it reaches a shim. */
export type RuntimeLink = {
  readonly name: 'kubelet' | 'dockershim' | 'cri-dockerd' | 'dockerd' | 'containerd'
  /** Undefined: it is not running. dockershim has the kubelet's. */
  readonly pid: number | undefined
}

export type NamespaceType = 'net' | 'uts' | 'ipc' | 'pid' | 'mnt'

export type IsolatedContainer = {
  readonly name: string
  readonly image: string
  readonly pid: number
  readonly isStandIn: boolean
  /** For each type, the PID of the process that created its namespace. Undefined: the machine's own. */
  readonly namespaces: Readonly<Record<NamespaceType, number | undefined>>
  readonly cgroup: string
  readonly memoryBytes: number
  /** 0: no limit. */
  readonly memoryLimitBytes: number
  readonly cpuLimitMillis: number
}

/** A shim with its running containers: a pod's, of which the pause container is the first, or one outside of any pod. */
export type ShimView = {
  readonly pid: number
  /** `namespace/name` of a pod, or the container's name. */
  readonly label: string
  readonly isPod: boolean
  readonly containers: readonly IsolatedContainer[]
}
