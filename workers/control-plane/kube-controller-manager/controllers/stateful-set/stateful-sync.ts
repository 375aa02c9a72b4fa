// One sync of a StatefulSet: creates, replaces and deletes its pods, in order or in parallel, and counts them. Like
// pkg/controller/statefulset/stateful_set_control.go.

import type { StatefulSet, StatefulSetStatus } from '#workers/apis/apps/types.ts'
import { isPodTerminal } from '#workers/apis/core/pod/conditions.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import { pods } from '#workers/apis/resources.ts'
import { isRetriable } from '#workers/client-go/controller.ts'
import type { EventRecorder } from '#workers/client-go/event-recorder.ts'
import { isApiError, type RestClient } from '#workers/client-go/rest-client.ts'
import type { Host } from '#workers/simulation/host.ts'
import { traceRef } from '../../controller-context.ts'
import { scaledValue } from '../../int-or-percent.ts'
import { isRejection } from '../../pod-control.ts'
import { isPodAvailable } from '../../pod-state.ts'
import { ClaimError, type StatefulClaims } from './stateful-claims.ts'
import {
  firstOrdinal,
  isRunningAndReady,
  isTerminating,
  newPod,
  ordinalOf,
  revisionLabel,
  withIdentity,
} from './stateful-pods.ts'
import { atRevision, type Revisions } from './stateful-revisions.ts'

export type SyncTools = {
  readonly host: Host
  readonly client: RestClient
  readonly recorder: EventRecorder
  readonly claims: StatefulClaims
}

type Counts = { replicas: number; ready: number; available: number; current: number; updated: number }

export class StatefulSync {
  readonly #tools: SyncTools
  readonly #set: StatefulSet
  readonly #revisions: Revisions
  readonly #counts: Counts = { replicas: 0, ready: 0, available: 0, current: 0, updated: 0 }
  /** By ordinal; undefined where one is missing. */
  readonly #replicas: (Pod | undefined)[]
  /** Pods beyond the desired count, highest ordinal first. */
  readonly #condemned: readonly Pod[]

  constructor(tools: SyncTools, set: StatefulSet, revisions: Revisions, owned: readonly Pod[]) {
    this.#tools = tools
    this.#set = set
    this.#revisions = revisions
    const start = firstOrdinal(set)
    const count = set.spec.replicas ?? 1
    this.#replicas = Array.from({ length: count }, () => undefined)
    const condemned: Pod[] = []
    for (const pod of owned) {
      this.#count(pod)
      const ordinal = ordinalOf(set, pod)
      if (ordinal >= start && ordinal < start + count) this.#replicas[ordinal - start] = pod
      else if (ordinal >= 0) condemned.push(pod)
    }
    this.#condemned = condemned.sort((a, b) => ordinalOf(set, b) - ordinalOf(set, a))
  }

  /** Takes all actions possible now; the next sync observes their effects. Returns the status even after a failure. */
  async run(): Promise<{ readonly status: StatefulSetStatus; readonly failure?: Error }> {
    try {
      if (this.#set.metadata.deletionTimestamp === undefined) await this.#manage()
    } catch (error) {
      if (!isRetriable(error)) throw error
      return { status: this.#status(), failure: error }
    }
    return { status: this.#status() }
  }

  #count(pod: Pod): void {
    const counts = this.#counts
    const { clock } = this.#tools.host
    counts.replicas++
    if (isRunningAndReady(pod)) {
      counts.ready++
      if (isPodAvailable(pod, this.#set.spec.minReadySeconds ?? 0, clock.unixMs())) counts.available++
    }
    if (isTerminating(pod)) return
    const revision = pod.metadata.labels?.[revisionLabel]
    if (revision === this.#revisions.current.metadata.name) counts.current++
    if (revision === this.#revisions.update.metadata.name) counts.updated++
  }

  #status(): StatefulSetStatus {
    const { replicas, ready, available, current, updated } = this.#counts
    const { current: currentRevision, update, collisionCount } = this.#revisions
    const wanted = this.#set.spec.replicas ?? 1
    // All pods exist and are updated, so the update revision becomes the current one.
    const isComplete = updated === wanted && ready === wanted && replicas === wanted
    const kept = isComplete ? updated : current
    return {
      observedGeneration: this.#set.metadata.generation,
      replicas,
      ...(ready > 0 ? { readyReplicas: ready } : {}),
      ...(kept > 0 ? { currentReplicas: kept } : {}),
      ...(updated > 0 ? { updatedReplicas: updated } : {}),
      currentRevision: (isComplete ? update : currentRevision).metadata.name,
      updateRevision: update.metadata.name,
      collisionCount,
      availableReplicas: available,
    }
  }

  get #isMonotonic(): boolean {
    return this.#set.spec.podManagementPolicy !== 'Parallel'
  }

  get #isOnDelete(): boolean {
    return this.#set.spec.updateStrategy?.type === 'OnDelete'
  }

  async #manage(): Promise<void> {
    const start = firstOrdinal(this.#set)
    for (let i = 0; i < this.#replicas.length; i++) if (await this.#processReplica(i, start + i)) return
    for (const pod of this.#condemned) await this.#tools.claims.applyRetention(this.#set, pod, true)
    const firstUnavailable = this.#firstUnavailable()
    for (const pod of this.#condemned) if (await this.#processCondemned(pod, firstUnavailable)) return
    if (!this.#isOnDelete) await this.#rollOut()
  }

  /** True if the sync must wait for this replica. */
  async #processReplica(index: number, ordinal: number): Promise<boolean> {
    const pod = this.#replicas[index]
    if (pod === undefined) {
      await this.#create(ordinal)
      return this.#isMonotonic
    }
    if (isPodTerminal(pod)) {
      if (!isTerminating(pod)) await this.#delete(pod)
      return this.#isMonotonic
    }
    if (pod.status?.phase === 'Pending') await this.#tools.claims.createMissing(this.#set, ordinal)
    if (this.#isMonotonic && !this.#isAvailable(pod)) return true
    await this.#update(pod, ordinal)
    return false
  }

  /** Like UpdateStatefulPod: updates the pod's identity and the owners of its claims. */
  async #update(pod: Pod, ordinal: number): Promise<void> {
    const right = withIdentity(this.#set, pod, ordinal)
    try {
      const areClaimsRight = !(await this.#tools.claims.applyRetention(this.#set, pod, false))
      if (right === pod && areClaimsRight) return
      if (right !== pod) await this.#tools.client.update<Pod>(pods, right)
    } catch (error) {
      this.#recordEvent('Update', pod, error)
      throw error
    }
    this.#recordEvent('Update', pod)
  }

  async #processCondemned(pod: Pod, firstUnavailable: Pod | undefined): Promise<boolean> {
    if (isTerminating(pod)) return this.#isMonotonic
    if (this.#isMonotonic && !this.#isAvailable(pod) && pod !== firstUnavailable) return true
    await this.#delete(pod)
    return this.#isMonotonic
  }

  /** The unavailable pod with the lowest ordinal: the only one that may be deleted before the others are healthy. */
  #firstUnavailable(): Pod | undefined {
    const all = [...this.#replicas.filter((pod) => pod !== undefined), ...[...this.#condemned].reverse()]
    return all.find((pod) => !this.#isAvailable(pod))
  }

  #isAvailable(pod: Pod): boolean {
    const { clock } = this.#tools.host
    const { minReadySeconds = 0 } = this.#set.spec
    return !isTerminating(pod) && isRunningAndReady(pod) && isPodAvailable(pod, minReadySeconds, clock.unixMs())
  }

  /** Deletes outdated pods from the highest ordinal down to the partition, while fewer than `maxUnavailable` are unavailable. */
  async #rollOut(): Promise<void> {
    const { partition = 0, maxUnavailable = 1 } = this.#set.spec.updateStrategy?.rollingUpdate ?? {}
    const { name } = this.#revisions.update.metadata
    const replicas = this.#replicas
    const limit = Math.max(1, scaledValue(maxUnavailable, replicas.length, 'down'))
    const budget = limit - replicas.filter((pod) => !pod || !this.#isAvailable(pod)).length
    const outdated = replicas
      .slice(partition)
      .flatMap((pod) => (pod && !isTerminating(pod) && pod.metadata.labels?.[revisionLabel] !== name ? [pod] : []))
      .reverse()
    // Replacing an unavailable pod costs no availability. Only a Parallel set gets here with one.
    const unavailable = outdated.filter((pod) => !this.#isAvailable(pod))
    const available = outdated.filter((pod) => this.#isAvailable(pod))
    for (const pod of [...unavailable, ...available.slice(0, Math.max(0, budget))]) {
      await this.#delete(pod)
      this.#counts.current = Math.max(0, this.#counts.current - 1)
    }
  }

  /** Like newVersionedStatefulSetPod: a new pod's revision depends on the rollout's progress. */
  #draft(ordinal: number): Pod {
    const { current, update } = this.#revisions
    const { updateStrategy, status } = { ...this.#set.spec, status: this.#set.status }
    const index = ordinal - firstOrdinal(this.#set)
    const isRolling = updateStrategy?.type !== 'OnDelete'
    const partition = updateStrategy?.rollingUpdate?.partition ?? 0
    const before = updateStrategy?.rollingUpdate === undefined ? (status?.currentReplicas ?? 0) : partition
    const revision = isRolling && index < before ? current : update
    return newPod(this.#set, atRevision(this.#set, revision), revision.metadata.name, ordinal)
  }

  async #create(ordinal: number): Promise<void> {
    const { host, client, claims } = this.#tools
    const draft = this.#draft(ordinal)
    host.cause = host.trace.decision('scale', traceRef(this.#set), { create: draft.metadata.name })
    let pod: Pod
    try {
      await claims.createMissing(this.#set, ordinal)
      pod = await client.create<Pod>(pods, this.#set.metadata.namespace ?? '', draft)
    } catch (error) {
      if (!isApiError(error, 'AlreadyExists')) this.#recordEvent('Create', draft, error)
      throw error
    }
    try {
      await claims.applyRetention(this.#set, pod, false)
    } catch (error) {
      this.#recordEvent('Update', draft, error)
      throw error
    }
    this.#recordEvent('Create', draft)
  }

  async #delete(pod: Pod): Promise<void> {
    const { host, client } = this.#tools
    host.cause = host.trace.decision('scale', traceRef(this.#set), { delete: pod.metadata.name })
    try {
      await client.delete(pods, pod.metadata.namespace ?? '', pod.metadata.name)
    } catch (error) {
      this.#recordEvent('Delete', pod, error)
      throw error
    }
    this.#recordEvent('Delete', pod)
  }

  #recordEvent(verb: 'Create' | 'Update' | 'Delete', { metadata }: Pod, error?: unknown): void {
    const about = `${verb} Pod ${metadata.name} in StatefulSet ${this.#set.metadata.name}`
    const { recorder } = this.#tools
    if (error === undefined) recorder.event(this.#set, 'Normal', `Successful${verb}`, `${about} successful`)
    else if (isRejection(error) || error instanceof ClaimError)
      recorder.event(this.#set, 'Warning', `Failed${verb}`, `${about} failed error: ${error.message}`)
  }
}
