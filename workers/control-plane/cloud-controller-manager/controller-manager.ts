// Starts the controllers on shared caches once this instance holds the Lease. Like k8s.io/cloud-provider/app.

import { releaseOf } from '../../apimachinery/release.ts'
import type { Node, Service } from '../../apis/core/types.ts'
import { nodes, services } from '../../apis/resources.ts'
import { type ControllerOptions, runController } from '../../client-go/controller.ts'
import {
  controllerClientConfig,
  controllerFlags,
  leaseSettings,
  prepareSecurePort,
} from '../../client-go/controller-options.ts'
import { ControllerStates } from '../../client-go/controller-states.ts'
import { EventRecorder } from '../../client-go/event-recorder.ts'
import { InformerFactory } from '../../client-go/informer-factory.ts'
import type { ClientConfig } from '../../client-go/kubeconfig.ts'
import { runLeaderElection } from '../../client-go/leader-election.ts'
import { RestClient } from '../../client-go/rest-client.ts'
import { checkPeriod, parseComponentFlags } from '../../component-base/flags.ts'
import { klog } from '../../component-base/klog.ts'
import { component } from '../../component-base/run.ts'
import { flagTable } from '../../lib/flags/flag-table.ts'
import type { Flags } from '../../lib/flags/pflag.ts'
import type { Http } from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'
import { CloudClient, readCloudConfig } from './cloud-client.ts'
import type { ControllerContext } from './controller-context.ts'
import { startCloudNodeController } from './controllers/cloud-node.ts'
import { startCloudNodeLifecycleController } from './controllers/cloud-node-lifecycle.ts'
import { startServiceController } from './controllers/service.ts'

const program = 'cloud-controller-manager'

const implemented = {
  ...flagTable(`${controllerFlags} cloud-config cloud-provider kube-api-burst:int=30 kube-api-qps:float=20
    leader-elect-resource-name=cloud-controller-manager node-monitor-period:duration=5s
    node-status-update-frequency:duration=5m secure-port:int=10258`),
  ...flagTable('configure-cloud-routes:bool', { unsupported: true }),
}

export const runControllerManager = component(async (host) => {
  const flags = await parseComponentFlags(host, {
    name: program,
    implemented,
    catalog: () => import('./flag-catalog.ts'),
  })
  for (const name of ['node-monitor-period', 'node-status-update-frequency'])
    checkPeriod(`--${name}`, flags.duration(name))
  const [provider, configFile] = [flags.string('cloud-provider'), flags.string('cloud-config')]
  if (provider === '') return reject(host, '--cloud-provider cannot be empty')
  const endpoint = readCloudConfig(host, provider, configFile)
  if (endpoint instanceof Error) return reject(host, `Cloud provider could not be initialized: ${endpoint.message}`)
  const config = await controllerClientConfig(host, flags)
  serveHealth(host, await prepareSecurePort(host, flags))
  klog(host, 'I', 'controllermanager.go:160', `Version: ${releaseOf(host.disk, program)}`)
  const states = new ControllerStates(host)
  const start = () => startControllers(host, flags, config, new CloudClient(host, endpoint), states)
  if (!flags.bool('leader-elect')) start()
  else await lead(host, flags, config, states, start)
  await host.signal().wait()
  return 0
})

function reject(host: Host, why: string): number {
  host.stdio.error(`${why}\n`)
  return 1
}

function clientOf(host: Host, config: ClientConfig, user: string, flags: Flags): RestClient {
  return new RestClient(host, {
    ...config,
    userAgent: `${program}/${releaseOf(host.disk, program)} (linux/amd64) kubernetes/${user}`,
    qps: flags.float('kube-api-qps'),
    burst: flags.int('kube-api-burst'),
    timeoutMs: user === 'leader-election' ? 5_000 : 60_000,
  })
}

async function lead(
  host: Host,
  flags: Flags,
  config: ClientConfig,
  states: ControllerStates,
  start: () => void,
): Promise<void> {
  const client = clientOf(host, config, 'leader-election', flags)
  const recorder = new EventRecorder(host, client, program)
  const identity = `${host.machine.name}_${host.random.uuid()}`
  await runLeaderElection(host, client, {
    ...leaseSettings(flags),
    identity,
    onNewLeader: (leader) => states.noteLeader(leader),
    onAcquired: (lease) => recorder.event(lease, 'Normal', 'LeaderElection', `${identity} became leader`),
    onStartedLeading: start,
    onStoppedLeading: () => host.exit(1),
  })
}

function startControllers(
  host: Host,
  flags: Flags,
  config: ClientConfig,
  cloud: CloudClient,
  states: ControllerStates,
): void {
  const informers = new InformerFactory(host, clientOf(host, config, 'shared-informers', flags))
  const running: Omit<ControllerOptions, 'onChange'>[] = []
  const whenSynced: (() => void)[] = []
  const context: ControllerContext = {
    host,
    cloud,
    nodes: informers.informer<Node>(nodes),
    services: informers.informer<Service>(services),
    nodeStatusUpdateMs: flags.duration('node-status-update-frequency'),
    nodeMonitorMs: flags.duration('node-monitor-period'),
    client: (user) => clientOf(host, config, user, flags),
    recorder: (component, client) => new EventRecorder(host, client, component),
    run: (options) => {
      running.push(options)
      states.add(options.name, options.queue)
    },
    whenSynced: (begin) => whenSynced.push(begin),
  }
  startCloudNodeController(context)
  startCloudNodeLifecycleController(context)
  startServiceController(context)
  for (const name of ['cloud-node', 'cloud-node-lifecycle', 'service-lb'])
    klog(host, 'I', 'controllermanager.go:329', `Started "${name}-controller"`)
  informers.start()
  host.spawn(async () => {
    await informers.waitForSync()
    for (const begin of whenSynced) begin()
    for (const options of running) runController(host, { ...options, onChange: () => states.report() })
    states.report()
  })
}

function serveHealth(host: Host, healthzPort: number): void {
  host.network.listen<Http>('http', healthzPort, (exchange) => {
    const isKnown = exchange.request.path.split('?')[0] === '/healthz'
    exchange.respond({ status: isKnown ? 200 : 404, headers: {}, body: isKnown ? 'ok' : '404 page not found\n' })
  })
}
