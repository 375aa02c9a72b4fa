// Explanations of a controller's current state.
import type { PodFate } from './walkthrough.ts'

/** How a thing comes to be as it is, reckoned by the functions of the programs that make it so. */
export type Workings = DeploymentRollout | PodwiseRollout | ServiceWorkings | NodeWorkings

/** A number of pods as it is written (`25%`), what that is exactly (0.75), and the whole pods that it counts as. */
export type Bound = { readonly written: string; readonly exact: number; readonly pods: number }

export type DeploymentRollout = {
  readonly type: 'deployment'
  readonly strategy: 'RollingUpdate' | 'Recreate'
  readonly replicas: number
  readonly maxSurge: Bound
  readonly maxUnavailable: Bound
  readonly maxPods: number
  readonly minAvailable: number
  /** Summed over the status of its ReplicaSets. */
  readonly current: number
  readonly available: number
  readonly next: RolloutStep
  readonly deadline?: Deadline
}

/** By when there has to be progress. */
export type Deadline = { readonly atMs: number; readonly seconds: number; readonly isPassed: boolean }

/** A StatefulSet's or a DaemonSet's rollout, which goes from place to place. */
export type PodwiseRollout = {
  readonly type: 'podwise'
  readonly kind: 'StatefulSet' | 'DaemonSet'
  readonly strategy: 'RollingUpdate' | 'OnDelete'
  /** Of so many places: ordinals or nodes. */
  readonly replicas: number
  readonly maxUnavailable: Bound
  readonly maxSurge?: Bound
  /** Ordinals below it keep the old template; 0: none. */
  readonly partition: number
  /** Whether a StatefulSet's pods wait for each other. */
  readonly isOrdered: boolean
  /** The names of the pods that the partition keeps at the old template. */
  readonly held: readonly string[]
  readonly next: RolloutStep
}

/** What its controller does next. */
export type RolloutStep =
  | { readonly type: 'done' }
  | { readonly type: 'paused' }
  | {
      readonly type: 'scale'
      readonly changes: readonly { readonly name: string; readonly from: number; readonly to: number }[]
    }
  | { readonly type: 'replace'; readonly create: readonly string[]; readonly delete: readonly string[] }
  /** Nothing, until these pods are available or gone. */
  | {
      readonly type: 'wait'
      readonly until: 'available' | 'gone'
      readonly pods: readonly WaitedFor[]
    }
  /** Nothing, until somebody deletes these pods. */
  | { readonly type: 'by-hand'; readonly pods: readonly WaitedFor[] }

export type WaitedFor = {
  readonly uid: string
  readonly name: string
  /** It is ready, and counts as available from then on. */
  readonly availableAtMs?: number
}

/** What a node's silence leads to, step by step, and when. */
export type NodeWorkings = {
  readonly type: 'node'
  readonly ready: 'True' | 'False' | 'Unknown'
  readonly readySinceMs: number
  /** When its kubelet last renewed its Lease; absent: longer ago than is remembered. */
  readonly renewedAtMs?: number
  /** Without another renewal it counts as lost between these moments: the controller does not look all the time. */
  readonly lostFromMs?: number
  readonly lostByMs?: number
  /** So much silence the controller puts up with, and so often it looks. */
  readonly graceSeconds: number
  readonly lookSeconds: number
  /** Whether a kube-controller-manager leads: nobody else looks, taints and evicts. */
  readonly isWatched: boolean
  /** Those that it has for its silence or its cordon, and others that a pod has to tolerate. */
  readonly taints: readonly { readonly taint: string; readonly atMs?: number }[]
  /** Why its pods are not to leave though it is lost: too many other nodes are lost too. */
  readonly heldBack?: { readonly silent: number; readonly nodes: number }
  readonly pods: readonly {
    readonly uid: string
    readonly name: string
    readonly namespace: string
    readonly fate: PodFate
  }[]
}

/** A Service's EndpointSlices and its rules on the nodes. */
export type ServiceWorkings = {
  readonly type: 'service'
  readonly isExternalName: boolean
  readonly isHeadless: boolean
  readonly slices: readonly {
    readonly uid: string
    readonly name: string
    readonly ready: number
    readonly notReady: number
  }[]
  /** What kube-proxy makes of it, as `iptables-save` prints it, with the nodes that have it so. */
  readonly rules: readonly { readonly nodes: readonly string[]; readonly lines: readonly string[] }[]
}

/** Why nobody answers, and what to type against it, which was tried: '' when no command helps. */
export type ServiceTrouble = {
  readonly fix: string
} /** No pod has the labels; `has` is what the most similar ones have. */ & (
  | { readonly type: 'no-match'; readonly has: string }
  /** No container has a port of that name; `has` are those that there are. */
  | { readonly type: 'no-port'; readonly port: string; readonly has: string }
  | { readonly type: 'none-ready' }
  /** Containers name other ports than the one that packets are sent to. */
  | { readonly type: 'other-port'; readonly port: string; readonly has: string }
)
