// The node view: a machine's runtime, pods, proxy rules and heartbeat.

import type { NodeSummary } from '../node-summary.ts'
import type { MachineView } from '../views.ts'
import type { PodSummary } from './pod-summary.ts'

/** A daemon that a container start passes through before it reaches a shim. */
export type RuntimeLink = {
  readonly name: 'kubelet' | 'dockershim' | 'cri-dockerd' | 'dockerd' | 'containerd'
  /** dockershim has the kubelet's. */
  readonly state: 'running' | 'stopped' | 'crashing' | 'missing'
}

export type NamespaceType = 'net' | 'uts' | 'ipc' | 'pid' | 'mnt'

/** The first process of a running container. */
export type ContainerProcess = {
  /** `namespace/name`, or '' outside of a pod. */
  readonly pod: string
  readonly name: string
  readonly image: string
  readonly pid: number
  readonly shimPid: number
  /** The user of its first process, unless that is root. */
  readonly uid?: number
  readonly isStandIn: boolean
  /** A stand-in that is waiting out its start delay. */
  readonly isStarting?: true
  /** It has received SIGTERM. */
  readonly isStopping?: true
  /** A stand-in that listens on whatever port it is expected to. */
  readonly guessesPorts?: true
  /** Its latest error, if it has written one. */
  readonly log?: string
  /** For each type, the PID of the process that created its namespace. Undefined: the machine's own. */
  readonly namespaces: Readonly<Record<NamespaceType, number | undefined>>
  readonly cgroup: string
  readonly memoryBytes: number
  /** The mean over the last seconds. */
  readonly cpuMillis: number
  /** The share of the last seconds' periods in which it reached its CPU limit, if any. */
  readonly throttled?: number | undefined
  /** What a request costs it, if its model or description says so. 0 for a program that is charged for its own work. */
  readonly requestCpuMs?: number | undefined
  /** 0: no limit. */
  readonly memoryLimitBytes: number
  readonly cpuLimitMillis: number
}

/** A pod that runs on the machine or is bound to it, or a container outside of any pod. */
export type NodePod = {
  readonly key: string
  readonly name: string
  readonly isPod: boolean
  readonly isStatic: boolean
  /** Absent if the API does not know it. */
  readonly summary?: PodSummary
  /** The children of its shim. A pod's first is the pause container. */
  readonly containers: readonly ContainerProcess[]
  /** Containers that have exited and do not run again, other than init containers that completed. */
  readonly exited?: readonly { readonly name: string; readonly code: number }[]
}

export type ProxyRule = { readonly service: string; readonly address: string; readonly endpoints: readonly string[] }

export type Heartbeat = {
  readonly nodeUid: string
  readonly ready: 'True' | 'False' | 'Unknown'
  /** Of the Ready condition. */
  readonly message: string
  /** The last renewal of its Lease, or a status update since then. Absent if that is older than the history. */
  readonly renewedAtMs?: number
  readonly graceSeconds: number
  /** Whether a kube-controller-manager is running to notice missed heartbeats. */
  readonly isWatched: boolean
  /** When the first of its pods is evicted, once it is tainted. */
  readonly evictsAtMs?: number
}

export type NodeModel = {
  readonly machine: Pick<MachineView, 'name' | 'address' | 'role' | 'on' | 'partition'>
  readonly node: NodeSummary
  /** Absent while the machine is not registered as a Node. */
  readonly heartbeat?: Heartbeat
  /** The cluster has API servers, and none of them runs. */
  readonly isApiStopped: boolean
  /** The API's copy of the user's newest static pod, which can lag behind what runs. */
  readonly mirror?: { readonly name: string; readonly image: string; readonly createdAtMs: number }
  readonly chain: readonly RuntimeLink[]
  /** Absent if the kubelet has no static pod path. */
  readonly staticPods?: { readonly path: string; readonly files: readonly string[] }
  /** Users' pods first. */
  readonly pods: readonly NodePod[]
  /** The newest of `total` Services. Rules outlive kube-proxy. */
  readonly proxy?: {
    readonly isRunning: boolean
    readonly mode: string
    readonly total: number
    readonly rules: readonly ProxyRule[]
  }
  /** The containers that were started in the last seconds, newest first. */
  readonly starts: readonly { readonly id: number; readonly atMs: number; readonly name: string }[]
}
