// The custom resources that Calico and its operator use, and their log format.
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Resource } from '../../apimachinery/resource.ts'
import { configMaps } from '../../apis/resources.ts'
import { isApiError, type RestClient } from '../../client-go/rest-client.ts'
import type { Host } from '../../simulation/host.ts'

export const calicoResource = (plural: string): Resource => ({
  group: 'crd.projectcalico.org',
  version: 'v1',
  plural,
  namespaced: false,
})
export const ipPools = calicoResource('ippools')
export const ipamBlocks = calicoResource('ipamblocks')

export type PoolSpec = {
  readonly cidr: string
  readonly blockSize?: number
  readonly ipipMode?: string
  readonly vxlanMode?: string
  readonly natOutgoing?: boolean
  readonly disabled?: boolean
}
export type IpPool = KubeObject & { readonly spec: PoolSpec }
/** `affinity` is `host:NODE`. */
export type IpamBlock = KubeObject & { readonly spec: { readonly cidr: string; readonly affinity?: string } }

export function poolObject(name: string, spec: PoolSpec): IpPool {
  return {
    apiVersion: 'crd.projectcalico.org/v1',
    kind: 'IPPool',
    metadata: { name },
    spec: { blockSize: 26, ...spec },
  }
}

/** What `kubeadm init --pod-network-cidr` was given. */
export async function kubeadmPodSubnet(client: RestClient): Promise<string | undefined> {
  try {
    const { data } = await client.get<{ data?: Record<string, string> }>(configMaps, 'kube-system', 'kubeadm-config')
    return /podSubnet: *([\d./]+)/.exec(data?.['ClusterConfiguration'] ?? '')?.[1]
  } catch (error) {
    if (isApiError(error, 'NotFound', 'Forbidden')) return undefined
    throw error
  }
}

export function log(host: Host, level: 'INFO' | 'WARNING' | 'ERROR', message: string): void {
  host.stdio.stdout(
    `${host.clock.microTimestamp().slice(0, 23).replace('T', ' ')} [${level}][${host.pid}] ${message}\n`,
  )
}

export const logError = (host: Host, message: string): void => log(host, 'ERROR', message)
