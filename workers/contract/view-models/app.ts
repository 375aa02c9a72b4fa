// The app view: an application's workloads, Services and entry points, and the links between them.

import type { NodeSummary } from '../node-summary.ts'
import type { ContainerSummary } from './container-summary.ts'
import type { ObjectName } from './object-name.ts'
import type { PodSummary } from './pod-summary.ts'

export type AppService = ObjectName & {
  /** Such as `80 → 8080`, or `6379` if the target port is the same. */
  readonly ports: readonly string[]
  readonly hasEndpoints: boolean
}

/** A ConfigMap, Secret, claim or HTTPRoute. `uid` is '' if it does not exist. */
export type AppRow = ObjectName & {
  /** A claim's size. */
  readonly detail: string
  /** A claim that is not bound. */
  readonly isPending: boolean
  /** Of the Secret that holds a revision of a Helm release. */
  readonly revision?: { readonly number: number; readonly status: string }
}

/** An autoscaler, a disruption budget or a NetworkPolicy. */
export type AppBadge = ObjectName & { readonly label: string }

/** Where a workload's data is: on a claim's volume, in a directory of a node, or else in a place that goes with the pod. */
export type AppData = {
  readonly claim?: ObjectName
  readonly hostPath?: string

  /** The node that has the volume, or ''. */
  readonly node: string
}

export type AppCard = {
  /** `Kind/namespace/name`. */
  readonly id: string
  /** An `entry` is an Ingress, a Gateway, or a Service that is exposed outside the cluster. A `host` lies outside it. */
  readonly type: 'entry' | 'workload' | 'service' | 'custom' | 'release' | 'host'
  /** `uid` is '' if a route names it but it does not exist. A Helm release has that of its latest Secret. */
  readonly object: ObjectName
  /** The object's kind, or the type of an exposed Service. */
  readonly caption: string
  /** Hosts, listeners, ports or a schedule. */
  readonly details: readonly string[]
  /** The Services that select this workload and no other. */
  readonly services: readonly AppService[]
  /** At most `maxPodsPerCard`, starting with those that are not ready. */
  readonly pods: readonly (PodSummary & { readonly containers: readonly ContainerSummary[] })[]
  readonly podCount: number
  /** Ready and desired pods, or a Job's completions. Absent for a CronJob. */
  readonly replicas?: { readonly ready: number; readonly desired: number }
  readonly rows: readonly AppRow[]
  readonly badges: readonly AppBadge[]
  /** What a request of the running load is assumed to cost. */
  readonly assumedCpuMs?: number | undefined
  readonly data?: readonly AppData[]
  /** The ReplicaSets that want or have pods. */
  readonly replicaSets?: readonly ObjectName[]
  /** The card of the Helm release that has installed it. */
  readonly release?: string
  /** A Job that has completed or failed. */
  readonly isFinished?: true
  /** `namespace/name` of each Service whose requests arrive at this card. */
  readonly addresses?: readonly string[]
  /** The object whose `wheelhouse/calls` annotation corrects its arrows, with that value. Absent if a description decides them. */
  readonly corrections?: ObjectName & { readonly value: string }
  /** `Kind/namespace/name` of every object that the card stands for, including all of its pods. */
  readonly members: readonly string[]
}

export const maxPodsPerCard = 12

export type AppArrow = {
  readonly from: string
  readonly to: string
  /** `reference`: a setting names the Service, and a stand-in assumes the call. `call`: a description or an annotation does. */
  readonly type: 'route' | 'reference' | 'call' | 'owner' | 'release'
  /** `namespace/name` of the Services that it names. */
  readonly services: readonly string[]
  /** The rules of a route, the variables and ConfigMaps of a reference, or the URLs of calls. */
  readonly reasons: readonly string[]
}

/** A finished request from a pod of one card to another card. */
export type AppCall = {
  readonly id: number
  readonly atMs: number
  readonly from: string
  readonly to: string
  readonly hasFailed: boolean
  /** An assumed call that a NetworkPolicy has dropped. It fails requests only if an annotation confirms its arrow. */
  readonly isBlocked?: true
}

/** `podCount` counts the pods of the cards. */
export type AppNode = NodeSummary & { readonly podCount: number }

export type AppModel = {
  /** The namespaces that the map covers, including empty ones. */
  readonly namespaces: readonly string[]
  /** Sorted by namespace and name, so that the layout does not depend on the order of creation. */
  readonly cards: readonly AppCard[]
  readonly arrows: readonly AppArrow[]
  /** The workers, and any other node that has pods of the cards. */
  readonly nodes: readonly AppNode[]
  /** The IDs of hooks and finished pods, which exist but have no card. */
  readonly omitted?: readonly string[]
  readonly calls: readonly AppCall[]
  /** The first screen's shop is unchanged, and is not the only workload. */
  readonly hasSampleShop?: boolean
}
