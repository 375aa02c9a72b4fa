// The state of an upgrade command: the cluster's API, its stored configuration and its nodes.
import type { Node, Pod } from '#workers/apis/core/types.ts'
import { nodes, pods } from '#workers/apis/resources.ts'
import type { RestClient } from '#workers/client-go/rest-client.ts'
import type { Invocation } from '../command.ts'
import { readSettings } from '../config/settings.ts'
import type { Mapping } from '../config/types.ts'
import { NodeRun } from '../node-run.ts'
import { manifestDirectory } from '../phases/context.ts'
import { controlPlaneRole, masterRole } from '../release-defaults.ts'
import { configuredSocket } from '../workflow/kubelet-start.ts'
import { checkRoot, checkSupportedRelease, report } from '../workflow/preflight.ts'

export class UpgradeRun extends NodeRun {
  readonly api: RestClient
  readonly isControlPlane: boolean
  /** For the names of backups. */
  readonly timestamp: string = this.host.clock.timestamp().slice(0, -1).replace(/[T:]/g, '-')
  /** The ClusterConfiguration as it is stored, without defaults. */
  stored: Mapping = {}

  private constructor(call: Invocation, { settings }: NodeRun, api: RestClient, isControlPlane: boolean) {
    super(call, settings)
    this.api = api
    this.isControlPlane = isControlPlane
  }

  static async open(call: Invocation): Promise<UpgradeRun> {
    const { fs } = call.host
    const manifest = fs.tryRead(`${manifestDirectory}/kube-apiserver.yaml`)
    const flagOf = (name: string): string => new RegExp(`--${name}=([\\d.]+)`).exec(manifest ?? '')?.[1] ?? ''
    const flags = call.flags
      .with('cri-socket', configuredSocket(call.host))
      .with('apiserver-advertise-address', flagOf('advertise-address'))
      .with('apiserver-bind-port', flagOf('secure-port') || '6443')
    const local = new NodeRun(call, readSettings({ ...call, flags }))
    checkRoot(local)
    const api = await local.client(manifest === undefined ? 'kubelet.conf' : 'admin.conf')
    const run = new UpgradeRun(call, local, api, manifest !== undefined)
    run.stored = await run.fetchCluster(api, 'upgrade')
    checkSupportedRelease(run)
    return run
  }

  async nodes(): Promise<readonly Node[]> {
    return (await this.api.list<Node>(nodes, '')).items
  }

  async controlPlaneNodes(): Promise<readonly Node[]> {
    return (await this.nodes()).filter(
      ({ metadata: { labels = {} } }) => controlPlaneRole in labels || masterRole in labels,
    )
  }

  /** The mirror pods of a control plane component. */
  async podsOf(component: string): Promise<readonly Pod[]> {
    return (await this.api.list<Pod>(pods, 'kube-system', { labelSelector: `component=${component}` })).items
  }

  async checkHealth(): Promise<void> {
    this.print('[upgrade/preflight] Running preflight checks')
    this.print('[upgrade] Running cluster health checks')
    const names = (await this.controlPlaneNodes())
      .filter(({ status }) => !status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True'))
      .map(({ metadata }) => metadata.name)
    report(this, [
      [
        'ControlPlaneNodesReady',
        names.length > 0 && `there are NotReady control-planes in the cluster: [${names.join(' ')}]`,
      ],
    ])
  }
}

export function tagOf(image = ''): string {
  return image.slice(image.lastIndexOf(':') + 1)
}

export function releaseOfPod({ spec }: Pod): string {
  return tagOf(spec.containers[0]?.image)
}
