// The workload view: a workload's pods by revision, and its controllers' recent decisions.

import type { Autoscaling } from '../autoscaling.ts'
import type { NodeSummary } from '../node-summary.ts'
import type { DeletedPod } from '../views.ts'
import type { ContainerSummary } from './container-summary.ts'
import type { ObjectName } from './object-name.ts'
import type { PodSummary } from './pod-summary.ts'

/** A place for one pod: an ordinal of a StatefulSet, a node of a DaemonSet, or just a replica. */
export type PodSlot = {
  readonly key: string
  /** The ordinal's pod name or the node's name; '' for a plain replica. */
  readonly label: string
  readonly pod?: PodSummary
  /** Counts the workload's revisions from 0, in order of creation. */
  readonly revisionIndex: number
  readonly containers?: readonly ContainerSummary[]
}

/** A ReplicaSet of a Deployment, a Job of a CronJob, or all pods of any other workload. */
export type PodGroup = {
  readonly owner: ObjectName
  /** Without registry and path: `shop:2`. */
  readonly images: readonly string[]
  /** Of a Deployment's ReplicaSet. */
  readonly revision?: number
  /** Its number before a rollback returned to it. */
  readonly formerRevision?: number
  /** Whether its template has what protects requests while a pod starts, and while it stops. */
  readonly safeguards?: Readonly<Record<'readiness' | 'preStop', boolean>> | undefined
  /** How its template differs from the previous revision's, if their images do not: `+ env: MODE=dark`. */
  readonly change?: string
  /** One that its template uses and another listed revision's does not. `uid` is '' if it is gone. `values` are those that differ. */
  readonly configMap?: ObjectName & { readonly values: readonly string[] }
  readonly revisionIndex: number
  readonly isCurrent: boolean
  /** The workload no longer owns these pods, and does not count them. If `owner` is the workload, nothing owns them. */
  readonly isOrphaned?: boolean
  readonly desired: number
  /** Ready pods, or a Job's successful ones. */
  readonly ready: number
  readonly slots: readonly PodSlot[]
  /** The claims from a StatefulSet's templates, including those that have outlived their pods. */
  readonly claims?: readonly ObjectName[]
  /** The pods that it has lost since the user's last change. */
  readonly deleted?: readonly DeletedPod[]
  /** Slots beyond those listed. */
  readonly omitted: number
}

/** A decision of a controller in the last seconds. */
export type ControllerAction = { readonly atMs: number; readonly controller: string } & (
  | { readonly type: 'scale'; readonly target: string; readonly from: number; readonly to: number }
  | { readonly type: 'create' | 'delete'; readonly count: number }
  | { readonly type: 'start-job' }
)

export type WorkloadNode = NodeSummary & {
  /** The age of an overdue heartbeat. Only a node that an author names has it. */
  readonly silentSeconds?: number
  /** While a pod of the workload lacks room: the user's other pods on the node. */
  readonly others?: readonly string[]
  /** What no pod requests. */
  readonly freeCpuMillis: number
}

export type WorkloadState =
  | 'steady'
  | 'scaling'
  | 'scaling-down'
  /** Its status is of an earlier generation. */
  | 'unobserved'
  | 'rolling'
  /** A StatefulSet has updated every pod that its partition allows. */
  | 'partitioned'
  | 'recreating'
  | 'waiting-for-delete'
  | 'stalled'
  | 'paused'
  | 'suspended'
  | 'running'
  | 'complete'
  | 'failed'
  | 'scheduled'
  /** With the concurrency policy Forbid. */
  | 'scheduled-exclusive'
  | 'terminating'
  /** Only its orphaned pods remain. */
  | 'deleted'

export type WorkloadModel = {
  readonly owner: ObjectName
  readonly labels: Readonly<Record<string, string>>
  /** Absent where it would give away a fault. */
  readonly state?: WorkloadState
  readonly desired: number
  /** Ready pods, or a Job's successful ones. */
  readonly ready: number
  /** Pods that are neither terminating nor finished. */
  readonly active: number
  /** What a request of the running load is assumed to cost. */
  readonly assumedCpuMs?: number | undefined
  readonly containers: readonly { readonly name: string; readonly image: string }[]
  /** Of a Deployment with rolling updates, as numbers of pods. */
  readonly limits?: { readonly maxSurge: number; readonly maxUnavailable: number }
  /** Of a StatefulSet, unless it is 0. */
  readonly partition?: number
  readonly groups: readonly PodGroup[]
  /** The latest decision of each controller, oldest first. */
  readonly actions: readonly ControllerAction[]
  readonly autoscaler?: ObjectName & {
    readonly min: number
    readonly max: number
    /** As in `kubectl get hpa`: `cpu: 40%/50%`. */
    readonly metrics: string
  }
  /** Absent until the autoscaler has seen the desired number of replicas. */
  readonly autoscaling?: Autoscaling
  /** The first PodDisruptionBudget that selects its pods. */
  readonly budget?: ObjectName & {
    /** `minAvailable 1`. */
    readonly rule: string
    readonly allowed: number
    /** The UIDs of the pods whose eviction was rejected in the last seconds. */
    readonly protected: readonly string[]
  }
  /** The fullest limit on pods among the namespace's ResourceQuotas. `share` is from 0, and above 1 if the quota came too late. */
  readonly quota?: ObjectName & Readonly<Record<'resource' | 'used' | 'hard', string>> & { readonly share: number }
  /** The nodes that its pods can run on, if they are few. */
  readonly nodes?: readonly WorkloadNode[]
  /** Its template spreads its pods over nodes. */
  readonly isSpread?: boolean
  /** The first Service that selects its pods, with the UIDs of the ready endpoints. */
  readonly service?: ObjectName & {
    /** It has no cluster IP, and so no rule on the nodes. */
    readonly isHeadless?: boolean
    readonly endpoints: readonly string[]
    /** How many of them are no longer ready, which the EndpointSlice does not say yet. */
    readonly staleCount?: number
  }
  /** Without a Service: the pod that `kubectl port-forward` has just connected to. */
  readonly forwardedPod?: ObjectName
  readonly job?: {
    readonly parallelism: number
    readonly failed: number
    readonly backoffLimit: number
    readonly isPerIndex?: boolean
  }
  readonly schedule?: string
}
