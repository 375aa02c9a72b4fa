// Records when a Service has no ready pod. A pod on a node that is off does not count, although the API says Ready for a while.

import { fromLabels, matchesSelector } from '../../apimachinery/label-selector.ts'
import { isPodReady } from '../../apis/core/pod/conditions.ts'
import type { Pod, Service } from '../../apis/core/types.ts'
import type { Application, Workload } from './application.ts'

export type Outage = {
  readonly service: Service
  readonly fromMs: number
  untilMs?: number
  /** The pods that it had when the scenario's current step began, and their workload. */
  readonly podsBefore: readonly Pod[]
  readonly workload: Workload | undefined
}

type Watched = {
  readonly service: Service
  readonly selects: (pod: Pod) => boolean
  readonly serving: Map<string | undefined, Pod>
  before: Pick<Outage, 'podsBefore' | 'workload'>
  outage: Outage | undefined
}

export class OutageLog {
  readonly #outages: Outage[] = []
  readonly #application: Application
  readonly #watched: readonly Watched[]
  #lostNode: string | undefined

  /** Watches the Services that have a ready pod now. */
  constructor(application: Application) {
    this.#application = application
    const pods = application.pods().filter((pod) => this.isServing(pod))
    this.#watched = application.services().flatMap((service) => {
      const selector = fromLabels(service.spec.selector ?? {})
      const selects = ({ metadata }: Pod): boolean =>
        metadata.namespace === service.metadata.namespace && matchesSelector(selector, metadata.labels)
      const serving = new Map(pods.filter(selects).map((pod) => [pod.metadata.uid, pod]))
      const before = { podsBefore: [], workload: undefined }
      return serving.size > 0 ? [{ service, selects, serving, before, outage: undefined }] : []
    })
  }

  get services(): readonly Service[] {
    return this.#watched.map(({ service }) => service)
  }

  get ongoing(): readonly Outage[] {
    return this.#watched.flatMap(({ outage }) => outage ?? [])
  }

  isServing(pod: Pod): boolean {
    return isPodReady(pod) && !pod.metadata.deletionTimestamp && pod.spec.nodeName !== this.#lostNode
  }

  /** How many Services have all of their ready pods on `node`. */
  servicesOnlyOn(node: string): number {
    return this.#watched.filter(({ serving }) => [...serving.values()].every(({ spec }) => spec.nodeName === node))
      .length
  }

  beginStep(): void {
    const pods = this.#application.podsByWorkload()
    for (const watched of this.#watched) {
      const podsBefore = [...watched.serving.values()]
      watched.before = { podsBefore, workload: podsBefore[0] && this.#application.workloadOf(podsBefore[0], pods) }
    }
  }

  loseNode(node: string, atMs: number): void {
    this.#lostNode = node
    for (const pod of this.#application.pods()) this.seePod(pod, false, atMs)
  }

  seePod(pod: Pod, isDeleted: boolean, atMs: number): void {
    for (const watched of this.#watched) {
      const { service, serving, before, outage } = watched
      if (!isDeleted && this.isServing(pod) && watched.selects(pod)) serving.set(pod.metadata.uid, pod)
      else serving.delete(pod.metadata.uid)
      if (outage && serving.size > 0) {
        outage.untilMs = atMs
        watched.outage = undefined
      } else if (!outage && serving.size === 0) {
        watched.outage = { service, fromMs: atMs, ...before }
        this.#outages.push(watched.outage)
      }
    }
  }

  /** The worst outage of each Service that had one: those that have not ended first, then the longest. */
  worst(nowMs: number): readonly Outage[] {
    const hasEnded = ({ untilMs }: Outage): number => Number(untilMs !== undefined)
    const sorted = this.#outages.toSorted(
      (a, b) => hasEnded(a) - hasEnded(b) || outageMs(b, nowMs) - outageMs(a, nowMs),
    )
    return sorted.filter((outage) => sorted.find(({ service }) => service === outage.service) === outage)
  }
}

export function outageMs({ fromMs, untilMs }: Outage, nowMs: number): number {
  return (untilMs ?? nowMs) - fromMs
}
