// What the diagram draws.

import type { Autoscaling } from './autoscaling.ts'
import type { GatewayView, RouteView } from './gateway.ts'
import type { PodReason } from './pod-reason.ts'
import type { TopologyMachine } from './topology.ts'
import type { ChargedCost } from './traffic.ts'
import type { ContainerSummary } from './view-models/container-summary.ts'

/** A simulated machine, as opposed to its Node object. */
export type MachineView = TopologyMachine & {
  readonly on: boolean
  /** The direction in which the machine is partitioned from the network. */
  readonly partition: 'none' | 'both' | 'outgoing' | 'incoming'
  readonly extraLatencyMs: number
  /** Set only for a bare machine. Once it has joined a cluster, `role` follows `setup.member`. */
  readonly setup?: MachineSetup
  /** The names of its running containers that belong to no pod. */
  readonly containers?: readonly string[]
  /** Those that the user's commands have written, newest first. */
  readonly files?: readonly MachineFile[]
}

export type MachineFile = { readonly type: 'certificate' | 'snapshot'; readonly path: string }

export type MachineSetup = {
  /** Swap is off and forwarding is on. */
  readonly kernel: boolean
  readonly runtime: boolean
  readonly kubelet: boolean
  readonly kubeadm: boolean
  readonly member: '' | 'worker' | 'control-plane'
  /** It has a CNI configuration. */
  readonly network: boolean
}

/** A program on a machine. */
export type ComponentView = {
  /** `worker-1/kubelet`. */
  readonly id: string
  readonly machine: string
  readonly name: string
  readonly alive: boolean
  /** It has stopped because its machine is about to power off. */
  readonly isShutdown?: boolean
  /** The number of times that it has restarted. */
  readonly restarts: number
  /** Its consecutive failures, the time of the last, and the time by which a supervisor would have started it again. */
  readonly crashes?: { readonly count: number; readonly atMs: number; readonly retryByMs: number } | undefined
  /** The internal state that the program last reported, as plain values. */
  readonly state: Readonly<Record<string, unknown>>
}

/** An API object as it is stored, identified by its UID. */
export type ObjectView = {
  readonly uid: string
  readonly apiVersion: string
  readonly kind: string
  readonly plural: string
  readonly namespace: string
  readonly name: string
  readonly resourceVersion: number
  /** The UID of the controlling owner, or ''. */
  readonly owner: string
  /** The UID of the root owner, or the object's own. All pods of a Deployment share it. */
  readonly root: string
  readonly labels: Readonly<Record<string, string>>
  readonly createdAtMs: number
  /** The ID of the record of its first write. */
  readonly firstRecord?: number | undefined
  /** The virtual time at which its grace period ends. Undefined unless it is being deleted. */
  readonly goneAtMs?: number
  /** `kubectl apply` has written it. */
  readonly isApplied?: true
  /** The trace record of its last write. */
  readonly record: number
  /**
   * The template revision that a workload wants, or that a ReplicaSet or pod has. A pod whose revision differs from its
   * workload's is outdated.
   */
  readonly revision?: string
  /** The cells of `kubectl get -o wide`; column names come from `columnsOf`. */
  readonly cells: readonly (string | number | boolean | null)[]
  /** Pod counts of a Deployment, ReplicaSet, ReplicationController, StatefulSet or DaemonSet. */
  readonly replicas?: { readonly desired: number; readonly current: number; readonly ready: number }
  /** The hostname label of the only node that can reach a PersistentVolume, and its claim as `NAMESPACE/NAME`, or ''. */
  readonly volumeHost?: string
  readonly volumeClaim?: string
  readonly workload?: {
    readonly containers: readonly {
      readonly name: string
      readonly image: string
      readonly port: number | undefined
      /** It has a readiness or a startup probe. */
      readonly isProbed?: true
    }[]
    readonly isSuspended: boolean
  }
  readonly pod?: PodView
  readonly node?: NodeView
  readonly service?: ServiceView
  /** `system`, or the add-on that it came with. Absent if the user made it. */
  readonly origin?: string
  /** The host names that an Ingress or a route serves. One can begin with `*.`. */
  readonly hosts?: readonly string[]
  /** What people look for first, such as an image or a host, in the API's words. */
  readonly fact?: string
  /** Why a workload cannot create its pods, in the API's words. */
  readonly failure?: string
  /** An autoscaler that cannot get its metrics. */
  readonly lacksMetrics?: true
  readonly autoscaling?: Autoscaling
  /** The user's last write. Each line is a change that still holds, such as `+ env: MODE=dark`. */
  readonly edit?: {
    readonly atMs: number
    readonly lines: readonly string[]
    readonly changesFact?: boolean
    readonly oldFact?: string
  }
  /** The labels that it selects: a pod's are those of nodes, and any other object's those of pods. */
  readonly selector?: readonly string[]
  /** A pod's own, without those that every pod gets. */
  readonly tolerations?: readonly string[]
  /** A pod's, unless it is 0. */
  readonly priority?: number
  /** Set for a pod whose `preemptionPolicy` is Never. */
  readonly neverPreempts?: true
  /** A ConfigMap or Secret, as `Kind name`, whose value has changed since one of the pod's containers read it. */
  readonly oldConfig?: string
  /** The UIDs of what it names or selects. A workload stands for its pods, at either end. */
  readonly links?: readonly string[]
  /** What it needs, and the cluster lacks. */
  readonly missing?: readonly { readonly kind: string; readonly namespace: string; readonly name: string }[]
  readonly gateway?: GatewayView
  readonly route?: RouteView
}

/** How a pod is drawn. The status text matches the STATUS column. */
export type PodView = {
  readonly node: string
  readonly ip: string
  readonly phase: string
  /** `Running`, `CrashLoopBackOff`, `Init:0/1`, `Terminating`… */
  readonly status: string
  readonly look: PodLook
  readonly ready: number
  readonly containers: number
  /** Empty until a kubelet has reported them. */
  readonly containerStates: readonly ContainerSummary[]
  readonly restarts: number
  /** The latest start of a container that has restarted more than once. */
  readonly restartedAgainAtMs?: number
  /** The names of the PersistentVolumeClaims that it uses. */
  readonly claims?: readonly string[]
  readonly cpuMillis: number
  readonly memoryBytes: number
  /** Why it is not running: the message of a condition or container state, or ''. */
  readonly reason: string
  /** Absent if nothing is known to be in its way. `queued`: the default scheduler has not rejected it. */
  readonly why?: PodReason | 'queued'
}

export type PodLook =
  'pending' | 'creating' | 'running' | 'ready' | 'backoff' | 'terminating' | 'completed' | 'failed' | 'unknown'

export type NodeView = {
  /** The node's machine, if that has another name. */
  readonly machine?: string
  readonly ready: 'True' | 'False' | 'Unknown'
  readonly unschedulable: boolean
  readonly taints: readonly string[]
  readonly allocatableCpuMillis: number
  readonly allocatableMemoryBytes: number
  readonly allocatablePods: number
}

export type ServiceView = {
  readonly type: string
  readonly clusterIP: string
  readonly ports: readonly string[]
  readonly firstPort: number
  /** The node port of its first port, or 0 if it has none. */
  readonly nodePort: number
  /** The address of its load balancer, or ''. */
  readonly externalIP: string
  /** The mapping of each port: `80 → 8080`, `30080 → 80 → http (8080)`. */
  readonly targets: readonly string[]
  /** The UIDs of its ready pods. */
  readonly endpoints: readonly string[]
  /** The UIDs of its pods that are not ready. */
  readonly unready: readonly string[]
  /** The number of ready addresses, including those that are not pods, such as the API server's. */
  readonly addresses: number
}

/**
 * A pod's slot in the diagram. `hold` is its machine, or '' while it is unscheduled. A pod has a slot until it is
 * gone from both the API and the machine. Slots have no gaps.
 */
export type PodSlot = { readonly uid: string; readonly hold: string; readonly place: number }

/** A pod that has left its machine since the user's last change. */
export type DeletedPod = {
  readonly uid: string
  readonly name: string
  readonly machine: string
  /** The slot that it had there. */
  readonly place?: number
  /** The UID of its controller. */
  readonly owner?: string | undefined
  readonly ip?: string | undefined
}

/** Where the clients' requests can go. */
export type EntryView = {
  /** What the latest traffic is sent to, as `service/default/shop`. */
  readonly target: string
  /** The name of the Service that they reach first, or ''. */
  readonly service: string
  /** The node port that they connect to, or 0. */
  readonly nodePort: number
  /** The UIDs of the pods that get them. */
  readonly pods: readonly string[]
  /** All of the latest requests have failed. */
  readonly isFailing: boolean
  /** Those of `pods` whose latest request has failed. */
  readonly failingPods?: readonly string[]
  /** Set if `pods` are a proxy: the Ingress or Gateway that it follows, and the pods that it has lately passed requests to. */
  readonly proxy?: { readonly name: string; readonly backends: readonly string[] }
  /** By machine, what its kube-proxy last wrote for that Service. Empty if the clients are inside the cluster. */
  readonly rules: Readonly<Record<string, NodeRules>>
  readonly assumedCosts?: readonly ChargedCost[]
}

/** `isStale`: the Service's endpoints have changed, and kube-proxy cannot follow. */
export type NodeRules = { readonly pods: readonly string[]; readonly isStale: boolean }

/** The actual state of a pod on a machine, as reported by the container runtime. */
export type SandboxView = {
  /** `machine/pod uid`. */
  readonly id: string
  /** The UID of the pod that represents it. For a static pod, this is the mirror pod once that exists. */
  readonly shownAs: string
  readonly machine: string
  readonly podUid: string
  readonly namespace: string
  readonly podName: string
  /** A stand-in has replaced a container of it that needed something which is not simulated. */
  readonly hasStandIn?: boolean
  /** The image pull in progress, if any. `progress` goes from 0 to 1. */
  readonly pull?: {
    readonly image: string
    readonly progress: number
    readonly startedAtMs: number
    readonly endsAtMs: number
  }
  readonly containers: readonly {
    readonly name: string
    readonly state: string
    readonly exitCode?: number
    readonly isStandIn?: true
  }[]
}

export type MessageShape = 'write' | 'read' | 'answer' | 'watch' | 'raft' | 'cri' | 'packet' | 'refused'

/** A message in flight. Its progress is `(now − sentAtMs) / (arrivesAtMs − sentAtMs)`. */
export type MessageView = {
  readonly id: number
  readonly exchange: number
  readonly shape: MessageShape
  /** Component IDs such as `worker-1/kubelet`, or `pod:` followed by a UID. */
  readonly from: string
  readonly to: string
  /** The node that took a request from outside, and whose rules sent it on. */
  readonly via?: string
  readonly sentAtMs: number
  /** Infinity while a partition blocks the message. */
  readonly arrivesAtMs: number
  /** For a blocked message: the two machines, and the latest time at which its connection times out. */
  readonly held?: { readonly between: readonly string[]; readonly untilMs: number }
  /** `POST pods`, `watch MODIFIED Pod default/web-1`. */
  readonly label: string
  /** The UID of the related object, or ''. */
  readonly about: string
  /** The ID of the input that caused it, or 0 for background activity. */
  readonly root: number
}

/** One line of the trace list. */
export type TraceLine = {
  readonly id: number
  readonly atMs: number
  readonly cause: number
  readonly root: number
  readonly type: 'message' | 'lost' | 'write' | 'decision' | 'runtime' | 'process' | 'machine' | 'link' | 'input'
  /** The actor: a component such as `control-plane/kube-scheduler`, a machine, or `you`. */
  readonly source: string
  /** What happened, in protocol terms: `POST /api/v1/…/pods → 201`. Not translated. */
  readonly text: string
  /** The UID of the related object, or ''. */
  readonly about: string
}
