// What kubeadm knows of the cluster that it works on: the API, its own configuration there, and who runs which release.

import { releaseOf } from '../../../apimachinery/release.ts'
import type { ConfigMap, Node, Pod } from '../../../apis/core/types.ts'
import { configMaps, nodes, pods } from '../../../apis/resources.ts'
import { loadKubeconfig } from '../../../client-go/kubeconfig.ts'
import { isApiError, RestClient } from '../../../client-go/rest-client.ts'
import type { Flags } from '../../../lib/flags/pflag.ts'
import type { Host } from '../../../simulation/host.ts'
import { NetworkError } from '../../../simulation/network-error.ts'
import type { Invocation } from '../command.ts'
import { KubeadmError } from '../kubeadm-error.ts'

export const manifestFolder = '/etc/kubernetes/manifests'
const patienceMs = 5 * 60_000

export class ClusterView {
  readonly host: Host
  readonly flags: Flags
  readonly client: RestClient
  /** Of kubeadm itself. */
  readonly release: string
  readonly isControlPlane: boolean

  private constructor({ host, flags }: Invocation, client: RestClient, release: string, isControlPlane: boolean) {
    this.host = host
    this.flags = flags
    this.client = client
    this.release = release
    this.isControlPlane = isControlPlane
  }

  static async open(call: Invocation): Promise<ClusterView> {
    const { host, flags } = call
    const release = releaseOf(host.disk, 'kubeadm')
    const isControlPlane = host.disk.has(`${manifestFolder}/kube-apiserver.yaml`)
    const config = await loadKubeconfig(
      host,
      flags.string('kubeconfig') || `/etc/kubernetes/${isControlPlane ? 'admin' : 'kubelet'}.conf`,
    )
    const userAgent = `kubeadm/${release} (linux/amd64) kubernetes`
    const client = new RestClient(host, { ...config, userAgent, qps: 0, timeoutMs: 10_000 })
    const view = new ClusterView(call, client, release, isControlPlane)
    view.say('[upgrade] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...')
    view.say("[upgrade] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.")
    return view
  }

  /** In a dry run, prints the action and returns true. Every change is guarded by this. */
  skips(action: string): boolean {
    if (this.flags.bool('dry-run')) this.say(`[dryrun] Would ${action}`)
    return this.flags.bool('dry-run')
  }

  say(line: string): void {
    this.host.stdio.stdout(`${line}\n`)
  }

  /** The release that the cluster was last upgraded to, as kubeadm has noted it. */
  async clusterRelease(): Promise<string> {
    const { data } = await this.client.get<ConfigMap>(configMaps, 'kube-system', 'kubeadm-config')
    const [, release] = /^kubernetesVersion: (\S+)$/m.exec(data?.['ClusterConfiguration'] ?? '') ?? []
    if (!release) throw new KubeadmError('the ConfigMap "kubeadm-config" names no kubernetesVersion')
    return release
  }

  async storeClusterRelease(release: string): Promise<void> {
    const { data } = await this.client.get<ConfigMap>(configMaps, 'kube-system', 'kubeadm-config')
    const text = (data?.['ClusterConfiguration'] ?? '').replace(
      /^kubernetesVersion: .*$/m,
      `kubernetesVersion: ${release}`,
    )
    if (this.skips('perform action UPDATE on resource "configmaps" in API group "core/v1"')) return
    await this.client.patch(configMaps, 'kube-system', 'kubeadm-config', 'merge', {
      data: { ClusterConfiguration: text },
    })
  }

  async nodes(): Promise<readonly Node[]> {
    return (await this.client.list<Node>(nodes, '')).items
  }

  /** The mirror pods of a part of the control plane, one a machine. */
  async podsOf(component: string): Promise<readonly Pod[]> {
    return (await this.client.list<Pod>(pods, 'kube-system', { labelSelector: `component=${component}` })).items
  }

  /** Like kubeadm's waiters: an API server that is being replaced may not answer for a while. */
  async until(what: string, isSo: () => Promise<boolean>): Promise<void> {
    const { clock } = this.host
    const endMs = clock.nowMs() + patienceMs
    while (clock.nowMs() < endMs) {
      try {
        if (await isSo()) return
      } catch (error) {
        if (!(error instanceof NetworkError || isApiError(error))) throw error
      }
      await clock.sleep(500)
    }
    throw new KubeadmError(`timed out waiting for ${what}`)
  }
}

/** The tag of a pod's image: `v1.36.2`. */
export function releaseOfPod({ spec }: Pod): string {
  const image = spec.containers[0]?.image ?? ''
  return image.slice(image.lastIndexOf(':') + 1)
}
