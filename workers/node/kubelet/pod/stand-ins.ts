// Unlike Kubernetes: configures the stand-in for an image without a model with what its pod and the pod's Services
// expect and with the Services that it is assumed to call, and reports the stand-in's guesses as Events.

import { deepEqual } from '#workers/apimachinery/deep-equal.ts'
import type { Container, Pod, Service } from '#workers/apis/core/types.ts'
import type { Informer } from '#workers/client-go/informer.ts'
import { type ContainerConfig, type StandInWarning, standInWarningsDirectory } from '#workers/protocols/cri.ts'
import type { AssumedCall } from '#workers/protocols/http.ts'
import type { Host } from '#workers/simulation/host.ts'
import { assumedCalls } from '#workers/well-known/assumed-calls.ts'
import type { NamedHost } from '#workers/well-known/named-hosts.ts'
import { behaviorPrefix, readBehavior } from '#workers/well-known/stand-in-behavior.ts'
import type { CriClient } from '../cri-client.ts'
import { portNumber } from '../prober/http-get.ts'
import { ConfigError, type EnvironmentSources } from './container-environment.ts'
import type { PodEvents } from './pod-events.ts'
import { settingsHosts } from './settings-hosts.ts'

type Tracked = {
  readonly pod: Pod
  readonly container: Container
  readonly id: string
  ports: readonly number[]
  /** Whether it is given the ports of new Services yet. */
  takesPorts: boolean
  /** Undefined until its settings have been read. */
  hosts?: readonly NamedHost[]
  calls: readonly AssumedCall[]
  isSendingCalls?: boolean
}

type StoredWarning = StandInWarning & { readonly isReported?: true }

/** The conventional user of images that do not run as root. */
const nonRootUid = 65_532
/** How long a stand-in leaves a Service's undeclared port to the pod's other containers. */
const siblingGraceMs = 60_000

export class StandIns {
  readonly #host: Host
  readonly #cri: CriClient
  readonly #events: PodEvents
  readonly #sources: EnvironmentSources
  readonly #services: Informer<Service>
  /** By `pod UID/container name`. */
  readonly #running = new Map<string, Tracked>()

  constructor(host: Host, cri: CriClient, events: PodEvents, sources: EnvironmentSources) {
    const services = sources.services.informer
    this.#sources = sources
    this.#host = host
    this.#cri = cri
    this.#events = events
    this.#services = services
    const changed = (service: Service) => {
      for (const tracked of this.#running.values()) {
        this.#update(tracked, [service])
        this.#updateCalls(tracked)
      }
    }
    services.addHandler({ onAdd: changed, onUpdate: (_old, service) => changed(service), onDelete: () => {} })
    host.disk.watch(standInWarningsDirectory, (path) => {
      const id = path.slice(standInWarningsDirectory.length)
      const tracked = [...this.#running.values()].find((one) => one.id === id)
      if (tracked) host.clock.after(0, () => this.#report(tracked))
    })
  }

  /** Throws a {@link ConfigError} for an invalid annotation. */
  configure(pod: Pod, container: Container, config: ContainerConfig, isNonRoot: boolean): ContainerConfig {
    const problem = readBehavior(pod.metadata.annotations ?? {})
    if (typeof problem === 'string') throw new ConfigError(`annotation ${problem}`)
    if (problem.tags)
      throw new ConfigError(`annotation ${behaviorPrefix}tags has no effect on a pod. Use an ImageDescription`)
    return {
      ...config,
      ...(isNonRoot && config.user?.uid === undefined && { user: { ...config.user, uid: nonRootUid } }),
      expectations: this.#expectations(pod, container),
    }
  }

  /** Takes on a modeled container that has run into a gap of the simulation. */
  async adopt(pod: Pod, container: Container, id: string): Promise<void> {
    const expectations = this.#expectations(pod, container)
    // The container may have been removed.
    await this.#cri.act({ type: 'ExpectPorts', containerId: id, ports: [], expectations }).catch(() => {})
    this.started(pod, container, id, { expectations })
  }

  #expectations(pod: Pod, container: Container): NonNullable<ContainerConfig['expectations']> {
    const probes = [container.startupProbe, container.readinessProbe, container.livenessProbe].flatMap(
      (one) => one ?? [],
    )
    const probed = probes.flatMap(
      ({ httpGet, tcpSocket, grpc }) => portNumber(container, (httpGet ?? tcpSocket ?? grpc)?.port ?? '') ?? [],
    )
    const isInit = pod.spec.initContainers?.some(({ name }) => name === container.name) === true
    // Helm and Argo CD wait for a hook or test pod to complete, as for a Job.
    const isJob =
      pod.metadata.ownerReferences?.some(({ kind }) => kind === 'Job') ||
      ['helm.sh/hook', 'argocd.argoproj.io/hook'].some((name) => pod.metadata.annotations?.[name])
    const isOnly = pod.spec.containers.length === 1 && !isInit
    return {
      ports: unclaimed(pod, container, [...probed, ...(isOnly ? targetPorts(pod, this.#services.list()) : [])]),
      probeCommands: probes.flatMap(({ exec }) => (exec?.command ? [exec.command] : [])),
      mustComplete: isInit ? container.restartPolicy !== 'Always' : isJob,
      mayComplete: pod.spec.restartPolicy === 'Never' || pod.spec.restartPolicy === 'OnFailure',
      isOnlyContainer: isOnly && pod.spec.containers[0]?.name === container.name,
      ...(container.envFrom && { hasEnvFrom: true }),
    }
  }

  /** From now on, the container learns of the ports of new Services, and its warnings become Events. */
  started(pod: Pod, container: Container, id: string, { expectations }: Pick<ContainerConfig, 'expectations'>): void {
    const key = `${pod.metadata.uid}/${container.name}`
    if (this.#running.get(key)?.id === id) return
    const tracked: Tracked = {
      pod,
      container,
      id,
      ports: expectations?.ports ?? [],
      takesPorts: false,
      calls: expectations?.calls ?? [],
    }
    this.#running.set(key, tracked)
    this.#report(tracked)
    if (!pod.spec.containers.some(({ name }) => name === container.name)) return
    this.#host.spawn(async () => {
      tracked.hosts = await settingsHosts(this.#sources, pod, container)
      if (this.#running.get(key) === tracked) this.#updateCalls(tracked)
    })
    const givePorts = () => {
      if (this.#running.get(key) !== tracked) return
      tracked.takesPorts = true
      this.#update(tracked, this.#services.list())
    }
    if (pod.spec.containers.length === 1) givePorts()
    else this.#host.clock.after(siblingGraceMs, givePorts)
  }

  #report({ pod, container, id }: Tracked): void {
    const { disk } = this.#host
    const warnings = disk.readLog(standInWarningsDirectory + id) as readonly StoredWarning[]
    const unreported = warnings.filter(({ isReported, reason }) => reason && !isReported)
    if (unreported.length === 0) return
    for (const { reason, message } of unreported) this.#events.warning(pod, container.name, reason, message)
    disk.writeLog(
      standInWarningsDirectory + id,
      warnings.map((one) => ({ ...one, isReported: true })),
    )
  }

  forget(uid: string): void {
    for (const key of this.#running.keys()) if (key.startsWith(`${uid}/`)) this.#running.delete(key)
  }

  #updateCalls(tracked: Tracked): void {
    const { pod, hosts } = tracked
    const calls = hosts && assumedCalls(hosts, pod.metadata, this.#services.list(), tracked.calls)
    if (!calls || deepEqual(calls, tracked.calls)) return
    tracked.calls = calls
    if (tracked.isSendingCalls) return
    tracked.isSendingCalls = true
    this.#host.spawn(() => this.#sendCalls(tracked))
  }

  /** One request at a time, because two could arrive in either order. */
  async #sendCalls(tracked: Tracked): Promise<void> {
    let calls: readonly AssumedCall[] | undefined
    while (calls !== tracked.calls) {
      calls = tracked.calls
      // The container may have been removed.
      await this.#cri.act({ type: 'ExpectCalls', containerId: tracked.id, calls }).catch(() => {})
    }
    tracked.isSendingCalls = false
  }

  #update(tracked: Tracked, services: readonly Service[]): void {
    const { pod, container, id } = tracked
    if (!tracked.takesPorts) return
    const ports = unclaimed(pod, container, targetPorts(pod, services)).filter((port) => !tracked.ports.includes(port))
    if (ports.length === 0) return
    tracked.ports = [...tracked.ports, ...ports]
    // The container may have been removed.
    this.#host.spawn(() =>
      this.#cri.act({ type: 'ExpectPorts', containerId: id, ports }).catch(() => this.forget(pod.metadata.uid ?? '')),
    )
  }
}

/** A named target port is always a declared one. */
function targetPorts({ metadata: { namespace, labels = {} } }: Pod, services: readonly Service[]): number[] {
  return services
    .filter(({ metadata, spec: { selector = {} } }) => {
      const terms = Object.entries(selector)
      return (
        metadata.namespace === namespace && terms.length > 0 && terms.every(([key, value]) => labels[key] === value)
      )
    })
    .flatMap(({ spec }) => spec.ports ?? [])
    .flatMap(({ targetPort, protocol = 'TCP' }) =>
      typeof targetPort === 'number' && protocol === 'TCP' ? [targetPort] : [],
    )
}

/** Without the ports that another container declares. */
function unclaimed({ spec }: Pod, container: Container, ports: readonly number[]): number[] {
  const others = [...(spec.initContainers ?? []), ...spec.containers].filter(({ name }) => name !== container.name)
  const declared = others.flatMap((one) => one.ports ?? []).map(({ containerPort }) => containerPort)
  return [...new Set(ports)].filter((port) => !declared.includes(port))
}
