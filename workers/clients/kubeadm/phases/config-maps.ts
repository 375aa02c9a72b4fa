// The ConfigMaps from which a joining node learns about the cluster, each with the right to read it.
import { encodeBase64 } from '#workers/apimachinery/base64.ts'
import type { Subject } from '#workers/apis/rbac/types.ts'
import { configMaps } from '#workers/apis/resources.ts'
import { type ClusterObject, configMapReaders, joinedNodes, joiningNodes } from './roles.ts'

const nodes = [joiningNodes, joinedNodes]

export function kubeadmConfigObjects(ClusterConfiguration: string): readonly ClusterObject[] {
  return published('kube-system', 'kubeadm-config', { ClusterConfiguration }, 'nodes-kubeadm-config', nodes)
}

export function kubeletConfigObjects(kubelet: string): readonly ClusterObject[] {
  return published('kube-system', 'kubelet-config', { kubelet }, 'kubelet-config', nodes)
}

/** Anyone may read it. The bootstrap signer adds a signature for each token, by which a node can trust it. */
export function clusterInfoObjects(server: string, caCertificate: string): readonly ClusterObject[] {
  const kubeconfig = `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(caCertificate)}
    server: https://${server}
  name: ""
kind: Config
`
  const anonymous = [{ kind: 'User', name: 'system:anonymous' }]
  return published('kube-public', 'cluster-info', { kubeconfig }, 'bootstrap-signer-clusterinfo', anonymous)
}

function published(
  namespace: string,
  name: string,
  data: object,
  role: string,
  readers: readonly Subject[],
): ClusterObject[] {
  return [
    { resource: configMaps, object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data } },
    ...configMapReaders(namespace, `kubeadm:${role}`, name, ...readers),
  ]
}
