// kube-scheduler: assigns a node to every pod that has none, by creating a Binding. It never starts a pod or moves one
// to another node. An instance schedules only after its caches have synced, and only while it is the leader.

import { releaseOf } from '../../apimachinery/release.ts'
import type { ReplicaSet } from '../../apis/apps/types.ts'
import type { Namespace, Pod, Service } from '../../apis/core/types.ts'
import { namespaces, pods, replicaSets, services } from '../../apis/resources.ts'
import { controllerClientConfig, controllerFlags, prepareSecurePort } from '../../client-go/controller-options.ts'
import { EventRecorder } from '../../client-go/event-recorder.ts'
import { EventSeriesRecorder } from '../../client-go/event-series-recorder.ts'
import { InformerFactory } from '../../client-go/informer-factory.ts'
import { runLeaderElection } from '../../client-go/leader-election.ts'
import { RestClient } from '../../client-go/rest-client.ts'
import { parseComponentFlags } from '../../component-base/flags.ts'
import { klog } from '../../component-base/klog.ts'
import { component, failConfig } from '../../component-base/run.ts'
import { flagTable } from '../../lib/flags/flag-table.ts'
import type { Flags } from '../../lib/flags/pflag.ts'
import type { Http } from '../../protocols/http.ts'
import type { Host, Program } from '../../simulation/host.ts'
import { Budgets } from './budgets.ts'
import type { Devices } from './devices/devices.ts'
import { addEventHandlers, podSelector } from './event-handlers.ts'
import type { ClusterEvent } from './framework.ts'
import { LazyCache } from './lazy-cache.ts'
import { type ClusterLookups, NodeCache } from './node-cache.ts'
import { Nominator } from './nominator.ts'
import { asyncPreemption } from './plugins/default-preemption.ts'
import type { PodInfo } from './pod-info.ts'
import { defaultProfile, defaultSchedulerName, type Profile } from './profile.ts'
import type { Scheduler } from './schedule-one.ts'
import { SchedulingLoop } from './scheduling-loop.ts'
import { SchedulingQueue } from './scheduling-queue.ts'
import { type Settings, settingsOfFlags } from './settings.ts'
import { defaultSpreadSelector } from './spread-selector.ts'
import type { VolumeBinder } from './volume-binder.ts'

const flushBackoffMs = 1000
const flushUnschedulableMs = 30_000
/** Half of the Lease's renew deadline. */
const leaseTimeoutMs = 5000

const implemented = flagTable(`${controllerFlags} config kube-api-burst:int=100 kube-api-qps:float=50
  leader-elect-resource-name=kube-scheduler secure-port:int=10259`)

export const kubeScheduler: Program = component(async (host) => {
  const flags = await parseComponentFlags(host, {
    name: 'kube-scheduler',
    implemented,
    catalog: () => import('./flag-catalog.ts'),
  })
  const port = await prepareSecurePort(host, flags)
  const settings = await readSettings(host, flags)
  const kubeconfig = await controllerClientConfig(host, flags, settings.kubeconfig)
  klog(host, 'I', 'server.go:175', 'Starting Kubernetes Scheduler', { version: releaseOf(host.disk, 'kube-scheduler') })
  const userAgent = `kube-scheduler/${releaseOf(host.disk, 'kube-scheduler')} (linux/amd64)`
  const client = (timeoutMs?: number): RestClient => {
    const { qps, burst } = settings
    const limits = timeoutMs === undefined ? { qps, burst } : { qps, burst, timeoutMs }
    return new RestClient(host, { ...kubeconfig, userAgent, ...limits })
  }
  const informers = new InformerFactory(host, client())
  const health = { ready: false }
  serveHealth(host, flags.string('bind-address'), port, health)
  klog(host, 'I', 'secure_serving.go:211', `Serving securely on ${flags.string('bind-address')}:${port}`)

  const preempting = new Set<string>()
  const gate = asyncPreemption(preempting)
  const queue = new SchedulingQueue(
    settings.profiles.map(({ schedulerName, plugins }) => ({ schedulerName, plugins: [...plugins, gate] })),
    settings.backoff,
  )
  const notify = (event: ClusterEvent) => {
    queue.moveFor(event, host.clock.nowMs(), host.cause)
    loop.wake()
  }
  const volumes = new LazyCache(host, informers, async () => {
    const { VolumeBinder } = await import('./volume-binder.ts')
    return new VolumeBinder(host, informers, client(), () => notify({ type: 'storage-changed' }))
  })
  const devices = new LazyCache(host, informers, async () => {
    const { Devices } = await import('./devices/devices.ts')
    return new Devices(host, informers, client(), queue, notify)
  })
  const cache = new NodeCache(lookupsOf(informers, volumes, devices))
  const nominator = new Nominator()
  const waitingPods = informers.informer<Pod>(pods, { fieldSelector: podSelector })
  const budgets = new Budgets(informers)
  const parts = { cache, nominator, budgets: () => budgets.list }
  const ways = waysOf(host, settings.profiles, parts, client)
  const loop = new SchedulingLoop(host, {
    schedulerFor: (pod) => ways.of(pod).scheduler,
    recorderFor: (pod) => ways.of(pod).recorder,
    cache,
    nominator,
    queue,
    client: client(),
    preempting,
    budgets,
    volumes,
    devices,
    currentPod: (key) => waitingPods.get(key),
  })
  addEventHandlers(host, informers, { cache, queue, nominator, isOurs: ways.has, wake: () => loop.wake() })
  informers.start()
  await informers.waitForSync()
  health.ready = true
  host.clock.every(flushBackoffMs, () => {
    if (queue.lengths.backoff === 0) return
    queue.flushBackoff(host.clock.nowMs())
    loop.wake()
  })
  host.clock.every(flushUnschedulableMs, () => {
    if (queue.lengths.unschedulable === 0) return
    queue.flushUnschedulable(host.clock.nowMs())
    loop.wake()
  })
  if (!settings.leaderElect) {
    loop.lead()
    await host.signal().wait()
    return 0
  }
  await lead(host, client(leaseTimeoutMs), loop, settings)
  return 1
})

async function readSettings(host: Host, flags: Flags): Promise<Settings> {
  const path = flags.string('config')
  if (path === '') return settingsOfFlags(flags)
  const { configuredSettings } = await host.load(() => import('./config/configured-settings.ts'))
  return configuredSettings(host, path, flags).catch((error: Error) => failConfig(error.message))
}

type Way = { readonly scheduler: Scheduler; readonly recorder: EventSeriesRecorder }

/** Creates a scheduler and an event recorder for each profile. The profiles share the round-robin start node. */
function waysOf(
  host: Host,
  profiles: readonly Profile[],
  parts: Pick<Scheduler, 'cache' | 'nominator' | 'budgets'>,
  client: () => RestClient,
): { readonly of: (pod: PodInfo) => Way; readonly has: (schedulerName: string) => boolean } {
  let nextStartNode = 0
  const { random } = host
  const wayOf = (profile: Profile): Way => ({
    scheduler: {
      ...parts,
      ...(profile === defaultProfile ? {} : { profile }),
      plugins: profile.plugins,
      random,
      choices: host.choices,
      get nextStartNode() {
        return nextStartNode
      },
      set nextStartNode(next) {
        nextStartNode = next
      },
    },
    recorder: new EventSeriesRecorder(
      host,
      client(),
      profile.schedulerName,
      `${profile.schedulerName}-${host.machine.name}`,
    ),
  })
  const ways = new Map(profiles.map((profile) => [profile.schedulerName, wayOf(profile)]))
  const of = ({ pod }: PodInfo) => ways.get(pod.spec.schedulerName ?? defaultSchedulerName) as Way
  return { of, has: (schedulerName) => ways.has(schedulerName) }
}

/** Resolves when the Lease is lost. Another instance may then be scheduling, so this one must exit. */
function lead(host: Host, client: RestClient, loop: SchedulingLoop, { lease }: Settings): Promise<void> {
  const identity = `${host.machine.name}_${host.random.uuid()}`
  const recorder = new EventRecorder(host, client, defaultSchedulerName)
  return runLeaderElection(host, client, {
    ...lease,
    identity,
    onStartedLeading: () => loop.lead(),
    onStoppedLeading: () => klog(host, 'E', 'server.go:337', 'Leaderelection lost', {}),
    onAcquired: (held) => recorder.event(held, 'Normal', 'LeaderElection', `${identity} became leader`),
  })
}

/** The objects other than pods and nodes that plugins read. */
function lookupsOf(
  informers: InformerFactory,
  volumes: LazyCache<VolumeBinder>,
  devices: LazyCache<Devices>,
): ClusterLookups {
  const known = {
    namespaces: informers.informer<Namespace>(namespaces),
    services: informers.informer<Service>(services, {
      indexers: { namespace: ({ metadata }) => [metadata.namespace ?? ''] },
    }),
    replicaSets: informers.informer<ReplicaSet>(replicaSets),
  }
  const sources = {
    servicesIn: (namespace: string) => known.services.byIndex('namespace', namespace),
    replicaSet: (key: string) => known.replicaSets.get(key),
  }
  return {
    namespaceLabels: (namespace) => known.namespaces.get(namespace)?.metadata.labels ?? {},
    defaultSpreadSelector: (pod) => defaultSpreadSelector(pod, sources),
    get volumes() {
      return volumes.part?.view
    },
    get devices() {
      return devices.part?.view
    },
  }
}

function serveHealth(host: Host, address: string, securePort: number, health: { readonly ready: boolean }): void {
  const headers = { 'content-type': 'text/plain; charset=utf-8' }
  host.network.listen<Http>(
    'http',
    securePort,
    (exchange) => {
      const path = exchange.request.path.split('?')[0]
      if (path === '/healthz' || path === '/livez') return exchange.respond({ status: 200, headers, body: 'ok' })
      if (path !== '/readyz') return exchange.respond({ status: 404, headers, body: '404 page not found\n' })
      if (health.ready) return exchange.respond({ status: 200, headers, body: 'ok' })
      exchange.respond({
        status: 500,
        headers,
        body: '[-]informer-sync failed: reason withheld\nreadyz check failed\n',
      })
    },
    address,
  )
}
