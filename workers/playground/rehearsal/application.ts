// The user's workloads, pods and Services as the API server stores them now.
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { Pod, PodTemplateSpec, Service } from '../../apis/core/types.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import { isInfrastructureNamespace } from '../infrastructure-namespaces.ts'

/** The fields that Deployments, StatefulSets and DaemonSets have between them. */
export type Workload = KubeObject & {
  readonly spec: {
    readonly replicas?: number
    readonly template?: PodTemplateSpec
    readonly paused?: boolean
    readonly minReadySeconds?: number
    readonly strategy?: Strategy
    readonly updateStrategy?: Strategy
  }
  readonly status?: Readonly<Partial<Record<StatusCount, number>>>
}
type Strategy = {
  readonly type?: string
  readonly rollingUpdate?: { readonly partition?: number; readonly maxUnavailable?: number | string }
}
type StatusCount = 'observedGeneration' | 'updatedReplicas' | 'updatedNumberScheduled' | 'desiredNumberScheduled'

export class Application {
  readonly #simulation: Simulation
  readonly #namespace: string | undefined
  readonly #extraUids: readonly string[]

  /**
   * `*` is every namespace. Without one, it spans all that do not belong to the cluster or its add-ons.
   * `extraUids` adds objects of other namespaces, with their pods.
   */
  constructor(simulation: Simulation, namespace?: string, extraUids: readonly string[] = []) {
    this.#simulation = simulation
    this.#namespace = namespace
    this.#extraUids = extraUids
  }

  includes(namespace = ''): boolean {
    return this.#namespace === undefined
      ? !isInfrastructureNamespace(namespace)
      : [namespace, '*'].includes(this.#namespace)
  }

  /** Without those that have finished. */
  pods(): readonly Pod[] {
    return this.#list<Pod>('', 'Pod').filter(
      ({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed',
    )
  }

  services(): readonly Service[] {
    return this.#list<Service>('', 'Service').filter(({ spec }) => Object.keys(spec.selector ?? {}).length > 0)
  }

  workloads(): readonly Workload[] {
    return [
      ...['Deployment', 'StatefulSet', 'DaemonSet'].flatMap((kind) => this.#list<Workload>('apps', kind)),
      ...this.#list<Workload>('apps', 'ReplicaSet').filter((one) => !controllerOf(one)),
      ...this.#list<Workload>('', 'ReplicationController'),
    ]
  }

  /** By the UID of their workload. */
  podsByWorkload(): ReadonlyMap<string | undefined, readonly Pod[]> {
    const deployments = new Map(
      this.#list('apps', 'ReplicaSet').map((one) => [one.metadata.uid, controllerOf(one)?.uid]),
    )
    const groups = new Map<string | undefined, Pod[]>()
    for (const pod of this.pods()) {
      const owner = controllerOf(pod)?.uid
      const uid = deployments.get(owner) ?? owner
      const group = groups.get(uid) ?? []
      if (group.push(pod) === 1) groups.set(uid, group)
    }
    return groups
  }

  workloadOf({ metadata }: Pod, pods = this.podsByWorkload()): Workload | undefined {
    return this.workloads().find((one) => pods.get(one.metadata.uid)?.some((pod) => pod.metadata.uid === metadata.uid))
  }

  #list<T extends KubeObject>(group: string, kind: string): readonly T[] {
    const all = this.#simulation.trace.storedObjects(group, kind) as readonly T[]
    if (this.#extraUids.length === 0) return all.filter(({ metadata }) => this.includes(metadata.namespace))
    const replicaSets = kind === 'Pod' ? this.#list('apps', 'ReplicaSet') : []
    const uids = new Set([...this.#extraUids, ...replicaSets.map(({ metadata }) => metadata.uid)])
    return all.filter(
      (one) => this.includes(one.metadata.namespace) || uids.has(one.metadata.uid) || uids.has(controllerOf(one)?.uid),
    )
  }
}

export function desiredPods({ kind, spec, status }: Workload): number {
  return kind === 'DaemonSet' ? (status?.desiredNumberScheduled ?? 0) : (spec.replicas ?? 1)
}

export function strategyOf({ spec }: Workload): Strategy {
  return spec.strategy ?? spec.updateStrategy ?? {}
}
