// What the diagram draws.
import type { GatewayView, RouteView } from './gateway.ts'
import type { TopologyMachine } from './topology.ts'

/** The computer, not the API's Node. */
export type MachineView = TopologyMachine & {
  readonly on: boolean
  /** In which direction its network is cut. */
  readonly partition: 'none' | 'both' | 'outgoing' | 'incoming'
  readonly extraLatencyMs: number
  /** Only of a bare machine. Once it is in a cluster, `role` follows `setup.member`. */
  readonly setup?: MachineSetup
}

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
  /** How often it was started again. */
  readonly restarts: number
  /** Its inner state, as it tells it: plain values, by name. */
  readonly state: Readonly<Record<string, unknown>>
}

/** What the API says of an object. The uid is its id. */
export type ObjectView = {
  readonly uid: string
  readonly apiVersion: string
  readonly kind: string
  readonly plural: string
  readonly namespace: string
  readonly name: string
  readonly resourceVersion: number
  /** uid of the controlling owner, or ''. */
  readonly owner: string
  /** uid of the topmost owner, or its own: pods of one Deployment share it. */
  readonly root: string
  readonly labels: Readonly<Record<string, string>>
  readonly createdAtMs: number
  /** Virtual ms at which its grace period ends; undefined: not being deleted. */
  readonly goneAtMs?: number
  /** `kubectl apply` has written it. */
  readonly isApplied?: true
  /** The trace record of its last write. */
  readonly record: number
  /**
   * Which edition of its template it is, or wants: of workloads, of ReplicaSets, and of pods that have one of their own. A pod
   * of another edition than its workload's is of the old.
   */
  readonly revision?: string
  /** The cells of `kubectl get -o wide`; names of the columns come from `columnsOf`. */
  readonly cells: readonly (string | number | boolean | null)[]
  /** Pod counts of a Deployment, ReplicaSet, ReplicationController, StatefulSet or DaemonSet. */
  readonly replicas?: { readonly desired: number; readonly current: number; readonly ready: number }
  readonly pod?: PodView
  readonly node?: NodeView
  readonly service?: ServiceView
  /** `namespace/name` of an Ingress's first backend Service, or of a PersistentVolume's claim. */
  readonly refersTo?: string
  readonly gateway?: GatewayView
  readonly route?: RouteView
}

/** How a pod is drawn. The words are those of the STATUS column. */
export type PodView = {
  readonly node: string
  readonly ip: string
  readonly phase: string
  /** `Running`, `CrashLoopBackOff`, `Init:0/1`, `Terminating`… */
  readonly status: string
  readonly look: PodLook
  readonly ready: number
  readonly containers: number
  readonly restarts: number
  readonly cpuMillis: number
  readonly memoryBytes: number
  /** Why it is not running, in one sentence of the API (a condition's or a container state's message); '' when there is nothing to say. */
  readonly reason: string
}

export type PodLook =
  | 'pending'
  | 'creating'
  | 'running'
  | 'ready'
  | 'backoff'
  | 'terminating'
  | 'completed'
  | 'failed'
  | 'unknown'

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
  /** Where its first port can be had on every node; 0: nowhere. */
  readonly nodePort: number
  /** Of its load balancer; '': it has none. */
  readonly externalIP: string
  /** Where each port leads: `80 → 8080`, `30080 → 80 → http (8080)`. */
  readonly targets: readonly string[]
  /** uids of the pods behind it that are ready. */
  readonly endpoints: readonly string[]
  /** uids of those that are not. */
  readonly unready: readonly string[]
  /** How many ready addresses are behind it: pods, or others, such as the API server's. */
  readonly addresses: number
}

/**
 * Where a pod lies: its place in the hold of its machine, or in the anchorage ('') while it has none. A pod keeps its place
 * until it has gone from the API and from the machine; the next takes the first one free.
 */
export type BerthView = { readonly uid: string; readonly hold: string; readonly place: number }

/** The truth about a pod on a machine, from its container runtime. */
export type SandboxView = {
  /** `machine/pod uid`. */
  readonly id: string
  /** uid of the pod that it is shown as: a static pod's is that of its mirror pod once there is one. */
  readonly shownAs: string
  readonly machine: string
  readonly podUid: string
  readonly namespace: string
  readonly podName: string
  /** A container of it runs a stand-in, because its image has no model. */
  readonly hasStandIn?: boolean
  /** Image pull under way: 0 to 1; undefined: none. */
  readonly pull?: {
    readonly image: string
    readonly progress: number
    readonly startedAtMs: number
    readonly endsAtMs: number
  }
  readonly containers: readonly { readonly name: string; readonly state: string; readonly exitCode?: number }[]
}

export type MessageShape = 'write' | 'read' | 'answer' | 'watch' | 'raft' | 'cri' | 'packet' | 'refused'

/** A message under way. It is at `(now − sentAtMs) / (arrivesAtMs − sentAtMs)` of its way. */
export type MessageView = {
  readonly id: number
  readonly exchange: number
  readonly shape: MessageShape
  /** Ids of components (`worker-1/kubelet`), or `pod:` and a uid. */
  readonly from: string
  readonly to: string
  readonly sentAtMs: number
  /** Infinity: held back by a cut link. */
  readonly arrivesAtMs: number
  /** Of one that is held back: between which machines, and when its connection is given up at the latest. */
  readonly held?: { readonly between: readonly string[]; readonly untilMs: number }
  /** `POST pods`, `watch MODIFIED Pod default/web-1`. */
  readonly label: string
  /** uid of the object that it is about, or ''. */
  readonly about: string
  /** Id of the input that set it off, or 0 for what the cluster does of its own accord. */
  readonly root: number
}

/** One line of the trace list. `key` and `values` choose a sentence in the reader's language. */
export type TraceLine = {
  readonly id: number
  readonly atMs: number
  readonly cause: number
  readonly root: number
  readonly type: 'message' | 'lost' | 'write' | 'decision' | 'runtime' | 'process' | 'machine' | 'link' | 'input'
  /** Component that did it: `control-plane/kube-scheduler`, or a machine, or `you`. */
  readonly source: string
  /** What happened, in the words of the protocol: `POST /api/v1/…/pods → 201`. Not translated. */
  readonly text: string
  /** uid of the object that it is about, or ''. */
  readonly about: string
}
