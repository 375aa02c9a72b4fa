// The worker of one pod. It reconciles the runtime with the pod's spec whenever either changes, and finally tears the
// pod down. Like pkg/kubelet/pod_workers.go, with SyncPod and SyncTerminatingPod of kubelet.go.
//
// Invariants:
// - At most one sync runs at a time. Wakeups during a sync cause one more.
// - The stage only moves forward: syncing, terminating, terminated, finished.
// - No sync starts until the runtime cache shows the sandboxes and containers that the previous one started.
import { deepEqual } from '#workers/apimachinery/deep-equal.ts'
import type { Container, Pod, PodStatus } from '#workers/apis/core/types.ts'
import type { PodSandboxConfig, Container as RuntimeContainer } from '#workers/protocols/cri.ts'
import type { Timer } from '#workers/simulation/agenda.ts'
import type { Host } from '#workers/simulation/host.ts'
import type { Lazy } from '#workers/simulation/lazy.ts'
import type { KubeletConfig } from '../config.ts'
import { type CriClient, CriError } from '../cri-client.ts'
import type { DynamicResources } from '../dynamic-resources.ts'
import { findContainer } from '../find-container.ts'
import { runAll } from '../parallel.ts'
import type { Prober } from '../prober/prober.ts'
import type { WaitingReason } from '../status/container-status.ts'
import { podStatus, terminatedStatus, withoutResources } from '../status/pod-status.ts'
import type { StatusManager } from '../status/status-manager.ts'
import { terminationMessage } from '../status/termination-message.ts'
import type { VolumeManager } from '../volumes/volume-manager.ts'
import type { Resize } from './allocation.ts'
import { sandboxConfig } from './container-config.ts'
import type { ContainerStarter } from './container-starter.ts'
import { podActions } from './pod-actions.ts'
import { type PodEvents, podText } from './pod-events.ts'
import type { PodKiller } from './pod-killer.ts'
import type { PodLifecycleEvents } from './pod-lifecycle-events.ts'
import { latestRun, type PodRuntime, readySandbox, runsOf } from './pod-runtime.ts'

/** The dependencies of a worker, shared by all pods of a node. */
export type PodTools = {
  readonly host: Host
  readonly config: KubeletConfig
  readonly cri: CriClient
  readonly runtime: PodLifecycleEvents
  readonly events: PodEvents
  readonly statuses: StatusManager
  readonly volumes: VolumeManager
  readonly prober: Prober
  readonly killer: Lazy<PodKiller>
  readonly resizer: Lazy<typeof import('./pod-resize.ts')>
  readonly starter: ContainerStarter
  /** Loaded for the first pod with resource claims. */
  readonly devices: Lazy<DynamicResources>
  /** Resolves the handler of the pod's RuntimeClass. */
  runtimeHandler(pod: Pod): Promise<string>
  networkReady(): boolean
  /** Called when the pod is gone from this node and its worker has finished. */
  onFinished(worker: PodWorker): void
  /** Called with 1 when a sync starts, and with -1 when it ends. */
  onActivity(change: 1 | -1): void
}

type StartSandbox = { readonly id: string; readonly config: PodSandboxConfig; readonly ip: string }
type Stage = 'syncing' | 'terminating' | 'terminated' | 'finished'

/** Shared by the many pods whose containers all start. */
const noReasons: ReadonlyMap<string, WaitingReason> = new Map()
/** The delay before a failed sync is retried. Like backOffPeriod. */
const errorRetryMs = 10_000
/** Upstream checks for due pods once a second. Like the sync loop's ticker. */
const syncTickMs = 1_000
const networkRetryMs = 1_000
/** Upstream unmounts in a separate reconciler loop, and polls for the result. Like podAttachAndMountRetryInterval. */
const reconcileVolumesMs = 100
const unmountMs = 300
const noSandbox: WaitingReason = { reason: 'CreatePodSandboxError', message: '' }
const networkNotReady =
  'network is not ready: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'

export class PodWorker {
  readonly uid: string
  readonly isStatic: boolean
  readonly #tools: PodTools
  #reasons: ReadonlyMap<string, WaitingReason> = noReasons
  /** The IDs of sandboxes and containers that this worker started, and that the runtime cache does not show yet. */
  #expected: readonly string[] = []
  #pod: Pod
  #resize: Resize = {}
  #stage: Stage = 'syncing'
  #graceSeconds: number | undefined
  /** Whether the final status has been reported and the volumes are unmounted. */
  #cleaned = false
  #busy = false
  #again = false
  #retry: Timer | undefined
  #deadline: Timer | undefined
  /** Interrupts the current sync's wait when the pod starts terminating. */
  #interrupt: (() => void) | undefined

  constructor(tools: PodTools, pod: Pod, isStatic: boolean) {
    this.#tools = tools
    this.#pod = pod
    this.uid = pod.metadata.uid ?? ''
    this.isStatic = isStatic
  }

  get pod(): Pod {
    return this.#pod
  }

  get busy(): boolean {
    return this.#busy
  }

  get stage(): Stage {
    return this.#stage
  }

  /** Whether the pod may still have running containers. Like CouldHaveRunningContainers. */
  get mayRun(): boolean {
    return this.#stage === 'syncing' || this.#stage === 'terminating'
  }

  /** Starts the first sync. */
  start(): void {
    this.update(this.#pod)
    this.wake()
  }

  /** Takes a new version of the pod. A change of only the status, usually the kubelet's own, triggers no sync. */
  update(pod: Pod): void {
    const before = this.#pod
    this.#pod = pod
    const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata
    if (deletionTimestamp !== undefined) this.terminate(deletionGracePeriodSeconds)
    if (!differs(before, pod)) return
    this.#tools.volumes.podChanged(pod)
    this.wake()
  }

  /** Sets the state of an in-place resize, whether it was admitted or is pending. */
  resize(resize: Resize, pod = this.#pod): void {
    this.#pod = pod
    // The containers still have the resources from before a resize that failed.
    const { actual, error } = this.#resize
    this.#resize =
      error && actual ? { ...resize, error, actual: new Map([...(resize.actual ?? []), ...actual]) } : resize
    this.#tools.volumes.podChanged(pod)
    this.wake()
  }

  /** Starts terminating the pod. A later call can shorten the grace period, but not extend it. */
  terminate(graceSeconds?: number): void {
    if (graceSeconds !== undefined)
      this.#graceSeconds = Math.min(this.#graceSeconds ?? Number.POSITIVE_INFINITY, Math.max(graceSeconds, 1))
    if (this.#stage !== 'syncing') return
    this.#stage = 'terminating'
    this.#interrupt?.()
    this.wake()
  }

  /** Fails the pod. `isDisruption`: the node is the cause, not the pod's own limits. */
  evict(reason: string, message: string, graceSeconds: number, isDisruption = false): void {
    if (this.#stage !== 'syncing') return
    const { host, statuses, events } = this.#tools
    const { conditions = [], ...status } = statuses.get(this.uid) ?? {}
    const lastTransitionTime = host.clock.timestamp()
    const target = {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'TerminationByKubelet',
      message,
      lastTransitionTime,
    }
    events.warning(this.#pod, '', reason, message)
    statuses.set(this.uid, {
      ...status,
      phase: 'Failed',
      reason,
      message,
      conditions: isDisruption ? [target, ...conditions] : conditions,
    })
    this.terminate(graceSeconds)
  }

  /** Syncs the pod now, or once more after the sync in progress. */
  wake(): void {
    if (this.#stage === 'finished') return
    if (this.#busy) {
      this.#again = true
      return
    }
    this.#noteExpected()
    if (this.#expected.length > 0) return
    this.#retry?.cancel()
    this.#busy = true
    this.#tools.onActivity(1)
    this.#tools.host.spawn(() => this.#work())
  }

  async #work(): Promise<void> {
    do {
      this.#again = false
      await this.#step()
      this.#noteExpected()
    } while (this.#again && this.#expected.length === 0 && this.#currentStage() !== 'finished')
    this.#busy = false
    this.#tools.onActivity(-1)
  }

  /** The stage can change during an await. Reading it through a method defeats TypeScript's narrowing. */
  #currentStage(): Stage {
    return this.#stage
  }

  async #step(): Promise<void> {
    switch (this.#stage) {
      case 'syncing':
        return this.#sync()
      case 'terminating':
        return this.#takeDown()
      case 'terminated':
        return this.#cleanUp()
      case 'finished':
    }
  }

  /** Like SyncPod. */
  async #sync(): Promise<void> {
    const { host, runtime, events, volumes, prober, config } = this.#tools
    const pod = this.#pod
    if (!runtime.healthy) return
    const current = runtime.get(this.uid)
    prober.follow(pod, current)
    this.#tools.starter.adoptStandIns(pod, current)
    const status = this.#reportStatus(current, false)
    if (status.phase === 'Succeeded' || status.phase === 'Failed') {
      // Upstream continues only after the next relist has refreshed its runtime state.
      await host.clock.sleep(runtime.nextLookMs)
      return this.terminate()
    }
    this.#watchDeadline(pod, status)
    if (!pod.spec.hostNetwork && !this.#tools.networkReady()) {
      events.warning(pod, '', 'NetworkNotReady', networkNotReady)
      return this.#retryAfter(networkRetryMs)
    }
    if (!volumes.isMounted(pod)) {
      await this.#interruptible(() => volumes.mount(this, () => this.#currentStage() !== 'syncing'))
      if (this.#currentStage() !== 'syncing') return
    }
    prober.begin(pod)
    const failures = await this.#act(pod, runtime.get(this.uid), config)
    if (failures.length === 0 || this.#currentStage() !== 'syncing') return
    this.#retryAfter(this.#retryMs(failures) * (1 + 0.5 * host.random.unit()) + host.random.below(syncTickMs))
    // Upstream refreshes its runtime state at once only after a successful sync, so wait for the next relist.
    await host.clock.sleep(runtime.nextLookMs)
  }

  /** Retries when the earliest backoff ends, but no later than the regular sync interval. Like completeWork. */
  #retryMs(failures: readonly WaitingReason[]): number {
    const { host, config } = this.#tools
    const ends = failures.flatMap(({ untilMs }) => (untilMs === undefined ? [] : [untilMs]))
    if (ends.length === 0) return errorRetryMs
    return Math.min(Math.max(0, Math.min(...ends) - host.clock.unixMs()), config.syncFrequencyMs)
  }

  /** Computes and executes the pod's actions, and returns the failures. */
  async #act(pod: Pod, current: PodRuntime, config: KubeletConfig): Promise<readonly WaitingReason[]> {
    const { killer, prober } = this.#tools
    const plan = podActions(pod, current, prober)
    if (this.#resize.actual) await this.#giveResources(pod, current, this.#resize)
    if (plan.killPod) {
      if (plan.createSandbox !== undefined)
        this.#tools.events.normal(pod, '', 'SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.')
      await (await killer.get()).killPod(pod, current, this.#grace(pod))
    } else
      await runAll(
        this.#tools.host,
        plan.kill.map(
          ({ run, message, because }) =>
            async () =>
              (await killer.get()).killContainer(pod, run, message, this.#killGrace(pod, run, because)),
        ),
      )
    let sandbox: StartSandbox | undefined = readySandbox(current)
    if (plan.createSandbox !== undefined) {
      if (pod.spec.resourceClaims && !(await this.#prepareDevices(pod))) return [noSandbox]
      const made = await this.#createSandbox(pod, sandboxConfig(this.#tools.host, pod, plan.createSandbox, config))
      if (!made) return [noSandbox]
      sandbox = made
    }
    if (!sandbox) return []
    return this.#startContainers(pod, plan.start, current, sandbox)
  }

  async #prepareDevices(pod: Pod): Promise<boolean> {
    const why = await (await this.#tools.devices.get()).prepare(pod)
    if (why === undefined) return true
    const message = `Failed to prepare dynamic resources: prepare dynamic resources: ${why}`
    this.#tools.events.warning(pod, '', 'FailedPrepareDynamicResources', message)
    return false
  }

  async #giveResources(pod: Pod, current: PodRuntime, resize: Resize): Promise<void> {
    const { resizer, killer } = this.#tools
    const { giveResources, memoryResizeError } = await resizer.get()
    const error = await memoryResizeError(pod, current, resize.actual ?? new Map(), this.#tools)
    if (error) {
      if (this.#resize === resize) this.#resize = { ...resize, error }
      this.#reportStatus(current, false)
      return this.#retryAfter(errorRetryMs)
    }
    const kill = async (run: RuntimeContainer, message: string) =>
      (await killer.get()).killContainer(pod, run, message, this.#grace(pod))
    await giveResources(pod, current, resize.actual ?? new Map(), this.#tools, kill)
    if (this.#resize === resize) this.#resize = resize.error ? { pending: resize.pending } : {}
    this.#again = true
  }

  async #startContainers(
    pod: Pod,
    containers: readonly Container[],
    current: PodRuntime,
    sandbox: StartSandbox,
  ): Promise<readonly WaitingReason[]> {
    const failures: WaitingReason[] = []
    for (const container of containers) {
      if (this.#currentStage() !== 'syncing') return []
      const lastRun = latestRun(current, container.name)
      let failure: WaitingReason | undefined
      await this.#interruptible(async () => {
        failure = await this.#tools.starter.start({
          pod: this.#tools.volumes.resolved(pod),
          container,
          sandbox,
          lastEnded: runsOf(current, container.name).find(({ state }) => state === 'CONTAINER_EXITED'),
          attempt: this.#nextAttempt(container, lastRun),
          ...this.#aim(pod, container, current),
          isCancelled: () => this.#currentStage() !== 'syncing',
          onStarted: (id) => {
            this.#expected = [...this.#expected, id]
          },
        })
      })
      this.#noteReason(container, failure)
      if (failure) failures.push(failure)
      // A later init container has to wait for one that could not be started.
      if (failure && pod.spec.initContainers?.includes(container)) break
    }
    return failures
  }

  #aim(pod: Pod, container: Container, current: PodRuntime): { targetId?: string } {
    const aimed = pod.spec.ephemeralContainers?.find(({ name }) => name === container.name)?.targetContainerName
    const target = aimed ? latestRun(current, aimed) : undefined
    return target ? { targetId: target.id } : {}
  }

  #nextAttempt(container: Container, lastRun: RuntimeContainer | undefined): number {
    if (lastRun) return lastRun.config.metadata.attempt + 1
    const lastStatus = this.#tools.statuses.get(this.uid)
    const all = [...(lastStatus?.containerStatuses ?? []), ...(lastStatus?.initContainerStatuses ?? [])]
    const before = all.find((one) => one.name === container.name)
    // The status of a lost container already includes this restart.
    if (before?.state?.terminated?.reason === 'ContainerStatusUnknown') return before.restartCount
    return before?.lastState?.terminated || before?.state?.terminated ? before.restartCount + 1 : 0
  }

  async #createSandbox(pod: Pod, config: PodSandboxConfig) {
    const { cri } = this.#tools
    const { hostname } = config
    if (!config.hostNetwork && hostname.length > 64)
      return this.#failSandbox(
        pod,
        `failed to construct FQDN from pod hostname and cluster domain, FQDN ${hostname} is too long (64 characters is the max, ${hostname.length} characters requested)`,
      )
    const handler = pod.spec.runtimeClassName ? await this.#runtimeHandler(pod) : ''
    if (handler === undefined) return undefined
    try {
      const runtimeHandler = handler === '' ? {} : { runtimeHandler: handler }
      const { sandboxId, ip } = await cri.call<'RunPodSandbox'>({ type: 'RunPodSandbox', config, ...runtimeHandler })
      const known = this.#tools.runtime.get(this.uid).sandboxes.find(({ sandbox }) => sandbox.id === sandboxId)
      if (!known) this.#expected = [...this.#expected, sandboxId]
      this.#reportSandboxReady()
      return { id: sandboxId, config, ip }
    } catch (error) {
      if (!(error instanceof CriError)) throw error
      return this.#failSandbox(pod, error.message)
    }
  }

  async #runtimeHandler(pod: Pod): Promise<string | undefined> {
    try {
      return await this.#tools.runtimeHandler(pod)
    } catch (error) {
      return this.#failSandbox(pod, (error as Error).message)
    }
  }

  #failSandbox(pod: Pod, why: string): undefined {
    this.#tools.events.warning(pod, '', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${why}`)
  }

  /** Sets PodReadyToStartContainers, the one condition that is reported before any container has started. */
  #reportSandboxReady(): void {
    const { statuses, host } = this.#tools
    const status = statuses.get(this.uid)
    if (!status || this.#currentStage() !== 'syncing') return
    const conditions = (status.conditions ?? []).map((one) => {
      if (one.type !== 'PodReadyToStartContainers' || one.status === 'True') return one
      const { reason: _reason, message: _message, ...rest } = one
      return { ...rest, status: 'True', lastTransitionTime: host.clock.timestamp() }
    })
    statuses.set(this.uid, { ...status, conditions })
  }

  /** Like SyncTerminatingPod. */
  async #takeDown(): Promise<void> {
    const { runtime, killer, prober } = this.#tools
    if (!runtime.healthy) return
    this.#deadline?.cancel()
    prober.follow(this.#pod, runtime.get(this.uid))
    prober.leave(this.uid)
    this.#reasons = noReasons
    this.#reportStatus(runtime.get(this.uid), false)
    await (await killer.get()).killPod(this.#pod, runtime.get(this.uid), this.#grace(this.#pod))
    if (!runtime.healthy) return this.#retryAfter(networkRetryMs)
    const { devices } = this.#tools
    if (this.#pod.spec.resourceClaims && (await (await devices.get()).unprepare(this.#pod)) !== undefined)
      return this.#retryAfter(errorRetryMs)
    prober.remove(this.uid)
    this.#stage = 'terminated'
    this.#again = true
  }

  /**
   * Like SyncTerminatedPod: once nothing runs, unmounts the volumes, reports the final status and removes the
   * sandboxes.
   */
  async #cleanUp(): Promise<void> {
    const { host, runtime, volumes, statuses, killer } = this.#tools
    const current = runtime.get(this.uid)
    if (current.sandboxes.some(({ sandbox }) => sandbox.state === 'SANDBOX_READY')) return
    if (!this.#cleaned) {
      this.#cleaned = true
      const status = withoutResources(this.#reportStatus(current, true))
      statuses.resend(this.uid)
      if (volumes.unmount(this.uid)) {
        await host.clock.sleep(reconcileVolumesMs)
        statuses.set(this.uid, status)
        await host.clock.sleep(unmountMs - reconcileVolumesMs)
      }
      statuses.set(this.uid, terminatedStatus(this.#pod, status))
    }
    const isGoing = this.isStatic || this.#pod.metadata.deletionTimestamp !== undefined
    // An evicted pod frees its disk space at once.
    if (isGoing || statuses.get(this.uid)?.reason === 'Evicted') await (await killer.get()).removeSandboxes(current)
    if (!isGoing) return
    this.#stage = 'finished'
    statuses.finish(this.uid)
    this.#tools.onFinished(this)
  }

  /** Records why a container failed to start, or clears the reason. */
  #noteReason({ name }: Container, reason: WaitingReason | undefined): void {
    if (reason === undefined && !this.#reasons.has(name)) return
    const reasons = new Map(this.#reasons)
    if (reason) reasons.set(name, reason)
    else reasons.delete(name)
    this.#reasons = reasons
  }

  #reportStatus(runtime: PodRuntime, isTerminal: boolean): PodStatus {
    const { statuses, prober, host, config } = this.#tools
    const old = statuses.get(this.uid) ?? this.#pod.status ?? {}
    const status = podStatus({
      pod: this.#pod,
      runtime,
      reasons: this.#reasons,
      probes: prober,
      resize: this.#resize,
      lastWords: (container, run) => terminationMessage(host, this.#pod, container, run),
      old,
      hostIp: config.nodeIp,
      now: host.clock.timestamp(),
      isTerminal,
    })
    statuses.set(this.uid, status)
    return status
  }

  /** Fails the pod when `activeDeadlineSeconds` expires. */
  #watchDeadline(pod: Pod, status: PodStatus): void {
    const { activeDeadlineSeconds: seconds } = pod.spec
    if (seconds === undefined || this.#deadline || !status.startTime) return
    const { host, statuses, events } = this.#tools
    const leftMs = Date.parse(status.startTime) + seconds * 1000 - host.clock.unixMs()
    this.#deadline = host.clock.after(Math.max(0, leftMs), () => {
      if (this.#stage !== 'syncing') return
      const message = 'Pod was active on the node longer than the specified deadline'
      events.normal(pod, '', 'DeadlineExceeded', message)
      const now = statuses.get(this.uid) ?? {}
      statuses.set(this.uid, { ...now, phase: 'Failed', reason: 'DeadlineExceeded', message })
      this.terminate()
    })
  }

  #grace(pod: Pod): number {
    return this.#graceSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 30
  }

  #killGrace(pod: Pod, run: RuntimeContainer, because: 'changed' | 'liveness' | 'startup'): number {
    const container = findContainer(pod, run.config.metadata.name)
    const probe =
      because === 'liveness' ? container?.livenessProbe : because === 'startup' ? container?.startupProbe : undefined
    return probe?.terminationGracePeriodSeconds ?? this.#grace(pod)
  }

  /** Waits until `task` finishes or the pod starts terminating. */
  async #interruptible(task: () => Promise<void>): Promise<void> {
    const { host } = this.#tools
    const done = host.signal()
    this.#interrupt = () => done.notify()
    host.spawn(async () => {
      await task()
      done.notify()
    })
    await done.wait()
    this.#interrupt = undefined
  }

  #retryAfter(delayMs: number): void {
    this.#retry?.cancel()
    this.#retry = this.#tools.host.clock.after(delayMs, () => this.wake())
  }

  /** Drops the expected IDs that the cache now shows. Syncing from a cache without them would start them twice. */
  #noteExpected(): void {
    if (this.#expected.length === 0) return
    const { runtime } = this.#tools
    const begun = (expected: string) =>
      runtime
        .get(this.uid)
        .sandboxes.some(
          ({ sandbox, containers }) =>
            sandbox.id === expected ||
            containers.some(({ id, state }) => id === expected && state !== 'CONTAINER_CREATED'),
        )
    this.#expected = runtime.healthy ? this.#expected.filter((id) => !begun(id)) : []
  }

  toString(): string {
    return podText(this.#pod)
  }
}

/** Like podsDifferSemantically, and needToReconcilePodReadiness. */
function differs(before: Pod, after: Pod): boolean {
  const [old, now] = [before.metadata, after.metadata]
  if (old.generation !== now.generation || old.deletionTimestamp !== now.deletionTimestamp) return true
  if (!deepEqual(old.labels, now.labels) || !deepEqual(old.annotations, now.annotations)) return true
  return after.spec.readinessGates !== undefined && !deepEqual(before.status?.conditions, after.status?.conditions)
}
