// The API server's connections to kubelets. Like pkg/kubelet/client.
import { plainErrorStatus } from '#workers/apimachinery/status-error.ts'
import { type KubeletEndpoint, kubeletEndpoint } from '#workers/apis/core/node/kubelet-endpoint.ts'
import type { Node } from '#workers/apis/core/types.ts'
import { withHandshake } from '#workers/component-base/handshake.ts'
import type { KubeApiRequest } from '#workers/protocols/kube-api.ts'
import type { Kubelet } from '#workers/protocols/kubelet.ts'
import type { ClientStream, StreamHandlers } from '#workers/simulation/host.ts'
import type { Server } from '../server.ts'
import { reject } from '../status-error.ts'

export function endpointOfNode({ flags }: Server, node: Node): KubeletEndpoint {
  const known = (node.status?.addresses ?? []).map(({ type, address }) => `{${type} ${address}}`).join(' ')
  return (
    kubeletEndpoint(node, flags.all('kubelet-preferred-address-types')) ??
    reject(plainErrorStatus(`no preferred addresses found; known addresses: [${known}]`))
  )
}

/** The kubelet's certificate is verified only with --kubelet-certificate-authority. */
export function openKubeletStream(
  { host, credentials }: Server,
  { name, ip, port }: KubeletEndpoint,
  request: Omit<KubeApiRequest, 'headers'>,
  handlers: StreamHandlers<Kubelet>,
): ClientStream<Kubelet> {
  const { kubeletClient, kubeletCa } = credentials
  const headers = { 'user-agent': 'kube-apiserver', ...(kubeletClient && { 'x-client-cert': kubeletClient }) }
  const handshake = { serverName: name, authorities: kubeletCa }
  return host.network.open<Kubelet>(
    'kubelet',
    `${ip}:${port}`,
    { ...request, headers, handshake },
    withHandshake(handlers),
  )
}
