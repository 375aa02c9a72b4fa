// Probes running containers and caches the results. Like pkg/kubelet/prober.
import type { Container, Pod, Probe } from '#workers/apis/core/types.ts'
import type { Timer } from '#workers/simulation/agenda.ts'
import type { Host } from '#workers/simulation/host.ts'
import type { CriClient } from '../cri-client.ts'
import { containerRuns } from '../pod/container-runs.ts'
import type { PodEvents } from '../pod/pod-events.ts'
import type { PodRuntime } from '../pod/pod-runtime.ts'
import { reportContainer } from '../pod/report-container.ts'
import { prepareProbe } from './probe.ts'
import type { ProbeKind, ProbeOutcome, ProbeTarget } from './probe-outcome.ts'

/** The probes of one run of a container. */
type Watch = {
  readonly uid: string
  readonly startedAtMs: number
  readonly timers: Map<ProbeKind, Timer>
  started: boolean
  ready: boolean
  failed: 'liveness' | 'startup' | undefined
  /** The pod is terminating, so only readiness is still probed. */
  isLeaving: boolean
}

type Streak = { last: string; length: number }

export type ProberOptions = {
  readonly host: Host
  readonly cri: CriClient
  readonly events: PodEvents
  readonly nodeAddress: string
  /** The ms until the runtime is next polled; a second change in quick succession is observed only then. */
  nextLookMs(): number
  onChange(uid: string): void
}

export class Prober {
  readonly #options: ProberOptions
  readonly #host: Host
  readonly #bornMs: number
  /** Containers started before this time were managed by the previous kubelet. Like kubeletRestartGracePeriod. */
  readonly #inheritedBeforeMs: number
  readonly #watches = new Map<string, Watch>()
  /** When each pod's probe timers started. */
  readonly #sinceMs = new Map<string, number>()

  constructor(options: ProberOptions) {
    this.#options = options
    this.#host = options.host
    this.#bornMs = options.host.clock.nowMs()
    this.#inheritedBeforeMs = options.host.clock.unixMs() - 10_000
  }

  /** Starts the pod's probe timers just before its containers, so the first ticks find no container. Like AddPod. */
  begin(pod: Pod): void {
    const { uid = '' } = pod.metadata
    if (isProbed(pod) && !this.#sinceMs.has(uid)) this.#sinceMs.set(uid, this.#host.clock.nowMs())
  }

  /** Starts probing running containers and stops probing exited ones. */
  follow(pod: Pod, runtime: PodRuntime): void {
    if (!isProbed(pod)) return
    for (const [container, run] of containerRuns(pod, runtime)) {
      if (!hasProbe(container)) continue
      const watch = this.#watches.get(run.id)
      if (run.state !== 'CONTAINER_RUNNING') this.#stop(run.id)
      else if (!watch) this.#start(pod, container, run.id, run.startedAtMs, runtime)
    }
  }

  isStarted(container: Container, containerId: string): boolean {
    return container.startupProbe === undefined || (this.#watches.get(containerId)?.started ?? false)
  }

  isReady(container: Container, containerId: string): boolean {
    return !hasProbe(container) || (this.#watches.get(containerId)?.ready ?? false)
  }

  failedProbe(containerId: string): 'liveness' | 'startup' | undefined {
    return this.#watches.get(containerId)?.failed
  }

  /** Stops the liveness and startup probes of a terminating pod. Like StopLivenessAndStartup. */
  leave(uid: string): void {
    for (const watch of this.#watches.values()) if (watch.uid === uid) watch.isLeaving = true
  }

  /** Called when all of the pod's containers have stopped. */
  remove(uid: string): void {
    this.#sinceMs.delete(uid)
    for (const [id, watch] of this.#watches) if (watch.uid === uid) this.#stop(id)
  }

  #start(pod: Pod, container: Container, containerId: string, startedAtMs: number, runtime: PodRuntime): void {
    const podIp = runtime.sandboxes[0]?.sandbox.ip || this.#options.nodeAddress
    const { startupProbe, livenessProbe, readinessProbe } = container
    // A kubelet restart does not reset a container's ready or started state.
    const isInherited = startedAtMs < this.#inheritedBeforeMs
    const started = startupProbe === undefined || isInherited
    const watch: Watch = {
      uid: pod.metadata.uid ?? '',
      startedAtMs,
      timers: new Map(),
      started,
      ready: readinessProbe === undefined ? started : isInherited && isReady(pod),
      failed: undefined,
      isLeaving: false,
    }
    this.#watches.set(containerId, watch)
    const target = { pod, container, containerId, podIp }
    if (startupProbe && !started)
      this.#repeat(watch, target, 'Startup', startupProbe, this.#nextTickMs(watch, startupProbe))
    if (livenessProbe) this.#repeat(watch, target, 'Liveness', livenessProbe, this.#nextTickMs(watch, livenessProbe))
    if (readinessProbe && started) this.#repeat(watch, target, 'Readiness', readinessProbe, this.#soonMs())
  }

  /** Probes are timed from the pod's first container start, or slightly later if the kubelet has just started. */
  #nextTickMs({ uid }: Watch, { periodSeconds = 10 }: Probe): number {
    const periodMs = periodSeconds * 1000
    const nowMs = this.#host.clock.nowMs()
    const sinceMs = this.#sinceMs.get(uid) ?? nowMs
    const isNew = sinceMs - this.#bornMs < periodMs
    const shiftMs = isNew ? this.#host.random.below(periodMs) : 0
    return periodMs - ((nowMs - sinceMs + periodMs - shiftMs) % periodMs)
  }

  #soonMs(): number {
    return this.#host.random.between(5, 50)
  }

  #repeat(
    watch: Watch,
    target: ProbeTarget,
    kind: ProbeKind,
    probe: Probe,
    firstMs: number,
    streak = newStreak(),
  ): void {
    const { periodSeconds = 10, initialDelaySeconds = 0 } = probe
    let busy = false
    const run = prepareProbe(this.#host, this.#options.cri, target, probe, (outcome) => {
      this.#takeIn(watch, target, kind, probe, streak, outcome)
      busy = false
    })
    const tick = () => {
      if (busy || watch.failed || (kind === 'Startup' ? watch.started : !watch.started)) return
      if (watch.isLeaving && kind !== 'Readiness') return
      if (Math.floor((this.#host.clock.unixMs() - watch.startedAtMs) / 1000) < initialDelaySeconds) return
      busy = true
      run()
    }
    watch.timers.get(kind)?.cancel()
    watch.timers.set(kind, this.#host.clock.every(periodSeconds * 1000, tick, firstMs))
  }

  #takeIn(
    watch: Watch,
    target: ProbeTarget,
    kind: ProbeKind,
    probe: Probe,
    streak: Streak,
    { result, output, warning }: ProbeOutcome,
  ): void {
    const { events } = this.#options
    if (this.#watches.get(target.containerId) !== watch) return
    const { pod, container } = target
    if (warning) events.warning(pod, container.name, 'ProbeWarning', `${kind} probe warning: ${warning}`)
    if (result === 'failure') events.warning(pod, container.name, 'Unhealthy', `${kind} probe failed: ${output}`)
    if (result === 'unknown') {
      const text = `${kind} probe errored and resulted in unknown state: ${output}`
      events.warning(pod, container.name, 'Unhealthy', text)
      return
    }
    const isFirst = streak.last === ''
    if (streak.last === result) streak.length += 1
    else Object.assign(streak, { last: result, length: 1 })
    const threshold = result === 'success' ? (probe.successThreshold ?? 1) : (probe.failureThreshold ?? 3)
    const hasPassed = result === 'success'
    if (streak.length <= threshold)
      reportContainer(this.#host, pod, container.name, {
        type: 'probe',
        kind,
        hasPassed,
        streak: streak.length,
        output,
        isDecisive: streak.length === threshold,
      })
    if (streak.length >= threshold) this.#settle(watch, target, kind, hasPassed, isFirst)
    // The first readiness failure causes a status update, which triggers an immediate probe of the unready container.
    if (isFirst && kind === 'Readiness' && result === 'failure')
      this.#repeat(watch, target, kind, probe, this.#options.nextLookMs(), streak)
  }

  #settle(watch: Watch, target: ProbeTarget, kind: ProbeKind, passed: boolean, isFirst: boolean): void {
    const { started, ready, failed } = watch
    if (kind === 'Readiness') watch.ready = passed
    else if (!passed) watch.failed = kind === 'Startup' ? 'startup' : 'liveness'
    else if (kind === 'Startup') {
      watch.started = true
      this.#host.clock.after(isFirst ? this.#options.nextLookMs() : 1, () => this.#afterStartup(watch, target))
    }
    if (watch.started !== started || watch.ready !== ready || watch.failed !== failed) this.#options.onChange(watch.uid)
  }

  /** A started container is ready unless it has a readiness probe, which then runs immediately. */
  #afterStartup(watch: Watch, target: ProbeTarget): void {
    if (this.#watches.get(target.containerId) !== watch) return
    const { readinessProbe } = target.container
    if (readinessProbe) return this.#repeat(watch, target, 'Readiness', readinessProbe, this.#soonMs())
    watch.ready = true
    this.#options.onChange(watch.uid)
  }

  #stop(containerId: string): void {
    const watch = this.#watches.get(containerId)
    if (!watch) return
    for (const timer of watch.timers.values()) timer.cancel()
    this.#watches.delete(containerId)
  }
}

function newStreak(): Streak {
  return { last: '', length: 0 }
}

function isReady({ status }: Pod): boolean {
  return status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') ?? false
}

function isProbed({ spec }: Pod): boolean {
  return spec.containers.some(hasProbe) || (spec.initContainers?.some(hasProbe) ?? false)
}

function hasProbe({ startupProbe, livenessProbe, readinessProbe }: Container): boolean {
  return startupProbe !== undefined || livenessProbe !== undefined || readinessProbe !== undefined
}
