// A trial in which a scenario acts on the user's application, and observes what follows.
import type { Pod } from '../../apis/core/types.ts'
import type { Problem, Sentence } from '../../contract/problems.ts'
import type { Recording } from '../../contract/recording.ts'
import { isPinned, pinnedByVolume } from '../problems/detectors/scheduling.ts'
import { type Command, Trial } from '../trial/trial.ts'
import { Application, desiredPods, type Workload } from './application.ts'
import { OutageLog } from './outage-log.ts'
import { sentences } from './sentences.ts'
import { waitForPods } from './settle.ts'
import { diskHeldElsewhere, volumesOf } from './volumes.ts'

/** Several rounds of the controllers' and kubectl's retries. */
const quietMs = 30_000
const maxReasons = 3

export class RehearsalSession extends Trial {
  application!: Application
  outages!: OutageLog
  /** The workloads that had all their pods ready at the start. Only these are expected to recover. */
  healthy: readonly Workload[] = []
  unhealthy: readonly Workload[] = []
  /** Waits poll every second, mostly while no pod changes. */
  #podsByWorkload: ReturnType<Application['podsByWorkload']> | undefined

  /** Replays `run`, and lets pods that are still starting finish. */
  async open(run: Recording, namespace: string | undefined, extraUids: readonly string[]): Promise<void> {
    await this.openEnd(run)
    this.playground.watchTrace((record) => {
      if (record.type === 'write' && (record.ref.kind === 'Pod' || record.ref.kind === 'ReplicaSet'))
        this.#podsByWorkload = undefined
    })
    this.application = new Application(this.simulation, namespace, extraUids)
    this.outages = new OutageLog(this.application)
    await this.waitUntil(() => this.notReady(this.application.workloads()).length === 0)
    const workloads = this.application.workloads().filter((one) => desiredPods(one) > 0)
    this.unhealthy = this.notReady(workloads)
    this.healthy = workloads.filter((one) => !this.unhealthy.includes(one))
    await this.acceptProblems()
    this.outages = new OutageLog(this.application)
    this.playground.watchTrace((record) => {
      if (record.type === 'write' && record.ref.kind === 'Pod')
        this.outages.seePod(record.object as Pod, record.verb === 'deleted', record.atMs)
    })
  }

  /** Types a command that ends by itself, and waits for it. */
  async exec(line: string): Promise<Command> {
    const command = await this.type(line)
    await this.waitUntil(() => command.exitCode !== undefined)
    return command
  }

  /** False if the application stopped making progress first. */
  waitUntil(isDone: () => boolean, minQuietMs: () => number = () => 0): Promise<boolean> {
    const minReadyMs = Math.max(0, ...this.healthy.map(({ spec }) => spec.minReadySeconds ?? 0)) * 1000
    const pods = (): readonly Pod[] => this.application.pods()
    return waitForPods(this, { pods, isDone, quietMs: () => quietMs + Math.max(minReadyMs, minQuietMs()) })
  }

  /** The latest versions of those of `workloads` that lack ready pods. */
  notReady(workloads: readonly Workload[] = this.healthy): readonly Workload[] {
    this.#podsByWorkload ??= this.application.podsByWorkload()
    const pods = this.#podsByWorkload
    const ready = ({ metadata }: Workload): number =>
      pods.get(metadata.uid)?.filter((pod) => this.outages.isServing(pod)).length ?? 0
    return this.latest(workloads).filter((one) => ready(one) < desiredPods(one))
  }

  latest(workloads: readonly Workload[]): readonly Workload[] {
    const uids = new Set(workloads.map(({ metadata }) => metadata.uid))
    return this.application.workloads().filter(({ metadata }) => uids.has(metadata.uid))
  }

  /** In any namespace. */
  terminatingOn(node: string): readonly Pod[] {
    return new Application(this.simulation, '*')
      .pods()
      .filter(({ metadata, spec }) => spec.nodeName === node && metadata.deletionTimestamp)
  }

  /** The claim of the first pod that waits for a disk on another node. */
  multiAttachClaim(): string | undefined {
    return this.application.pods().flatMap((pod) => diskHeldElsewhere(this.simulation, pod) ?? [])[0]?.claim
  }

  /** Why pods are missing. */
  async reasons(): Promise<readonly Sentence[]> {
    const claim = this.multiAttachClaim()
    const isOnLocalPath = this.application
      .pods()
      .flatMap((pod) => (pod.spec.nodeName ? [] : volumesOf(this.simulation, pod)))
      .some(({ spec }) => spec.storageClassName === 'local-path')
    return [
      ...(await this.#problemSentences()),
      ...(claim ? [sentences.multiAttach(claim)] : []),
      ...(isOnLocalPath ? [sentences.localPath] : []),
    ]
  }

  /** The causes that the problems query finds now in the application, and did not at the start. */
  async #problemSentences(): Promise<readonly Sentence[]> {
    const namespaces = new Set([...this.healthy, ...this.application.pods()].map(({ metadata }) => metadata.namespace))
    const problems = (await this.newProblems()).filter(
      ({ cause, object, effects }) =>
        // The scenario itself has stopped the node. A cordon is reported only for a pod that can run nowhere else.
        (object.kind !== 'Node' || cause === 'cordoned') &&
        [{ object }, ...effects].some(({ object: { namespace } }) => namespaces.has(namespace)),
    )
    if (problems.length === 0) return this.#schedulerMessage()
    const more = problems.length - maxReasons
    return [...problems.slice(0, maxReasons).flatMap(reasonOf), ...(more > 0 ? [sentences.moreProblems(more)] : [])]
  }

  /** The query counts a pod that waits for a lost node among that node's effects, without saying why it fits nowhere else. */
  #schedulerMessage(): readonly Sentence[] {
    const pods = this.application.podsByWorkload()
    const stuck = this.notReady()
    const condition = stuck
      .flatMap(({ metadata }) => pods.get(metadata.uid) ?? [])
      .flatMap(({ status }) => status?.conditions ?? [])
      .find(({ reason }) => reason === 'Unschedulable')
    const app = stuck.find(({ metadata }) =>
      pods.get(metadata.uid)?.some(({ status }) => condition && status?.conditions?.includes(condition)),
    )
    if (!app || !condition?.message) return []
    return [isPinned(condition.message) ? pinnedByVolume(app.metadata) : sentences.schedulerSaid(condition.message)]
  }

  standInImages(): readonly string[] {
    return this.standInImagesOf(this.application.pods())
  }
}

/** Where the query names no rule of the manifest, the scheduler's own message says which nodes were ruled out and why. */
function reasonOf({ cause, title, advice, evidence }: Problem): readonly Sentence[] {
  if (cause !== 'cordoned' && cause !== 'unschedulable') return [title]
  return [advice ?? sentences.schedulerSaid(evidence)]
}
