// The `etcd` phase: a local member. Like cmd/kubeadm/app/phases/etcd.
import type { KubeadmConfig } from './context.ts'
import { staticPod } from './static-pod.ts'

export type InitialCluster = {
  readonly members: readonly { readonly name: string; readonly address: string }[]
  readonly isExisting: boolean
}

export function etcdArgs(
  { nodeName, advertiseAddress: ip, certificatesDir }: KubeadmConfig,
  { members, isExisting }: InitialCluster,
): readonly string[] {
  const pki = `${certificatesDir}/etcd`
  return [
    `--advertise-client-urls=https://${ip}:2379`,
    `--cert-file=${pki}/server.crt`,
    '--client-cert-auth=true',
    '--data-dir=/var/lib/etcd',
    `--initial-advertise-peer-urls=https://${ip}:2380`,
    ...(isExisting ? ['--initial-cluster-state=existing'] : []),
    `--initial-cluster=${members.map(({ name, address }) => `${name}=https://${address}:2380`).join(',')}`,
    `--key-file=${pki}/server.key`,
    `--listen-client-urls=https://127.0.0.1:2379,https://${ip}:2379`,
    '--listen-metrics-urls=http://127.0.0.1:2381',
    `--listen-peer-urls=https://${ip}:2380`,
    `--name=${nodeName}`,
    `--peer-cert-file=${pki}/peer.crt`,
    '--peer-client-cert-auth=true',
    `--peer-key-file=${pki}/peer.key`,
    `--peer-trusted-ca-file=${pki}/ca.crt`,
    '--snapshot-count=10000',
    `--trusted-ca-file=${pki}/ca.crt`,
  ]
}

export function localEtcdManifest(config: KubeadmConfig, cluster: InitialCluster): string {
  return staticPod({
    name: 'etcd',
    image: 'registry.k8s.io/etcd:3.6.4-0',
    cpu: '100m',
    memory: '100Mi',
    probePort: 2381,
    probePath: '/livez',
    readinessPath: '/readyz',
    probeScheme: 'HTTP',
    probeHost: '127.0.0.1',
    volumes: { 'etcd-data': '/var/lib/etcd', 'etcd-certs': `${config.certificatesDir}/etcd` },
    command: ['etcd', ...etcdArgs(config, cluster)],
  })
}
