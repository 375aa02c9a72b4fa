import type { Flags } from '../../../lib/flags/pflag.ts'
import type { Host } from '../../../simulation/host.ts'

const settings = {
  'allow-privileged': 'true',
  'authorization-mode': 'Node,RBAC',
  'enable-admission-plugins': 'NodeRestriction',
  'enable-bootstrap-token-auth': 'true',
  'etcd-servers': 'http://127.0.0.1:2379',
  'kubelet-preferred-address-types': 'InternalIP,ExternalIP,Hostname',
  'requestheader-allowed-names': 'front-proxy-client',
  'service-account-issuer': 'https://kubernetes.default.svc.cluster.local',
  'service-cluster-ip-range': '10.96.0.0/16',
}

const files = {
  'client-ca-file': 'ca.crt',
  'kubelet-client-certificate': 'apiserver-kubelet-client.crt',
  'kubelet-client-key': 'apiserver-kubelet-client.key',
  'proxy-client-cert-file': 'front-proxy-client.crt',
  'proxy-client-key-file': 'front-proxy-client.key',
  'requestheader-client-ca-file': 'front-proxy-ca.crt',
  'service-account-key-file': 'sa.pub',
  'service-account-signing-key-file': 'sa.key',
  'tls-cert-file': 'apiserver.crt',
  'tls-private-key-file': 'apiserver.key',
}

/** Adds what a manifest from a format 1 saved run implies: kubeadm's settings, and those of its files that exist. */
export function withLegacyDefaults({ disk }: Host, given: Flags): Flags {
  const paths = Object.entries(files).map(([name, file]) => [name, `/etc/kubernetes/pki/${file}`] as const)
  const defaults = [...Object.entries(settings), ...paths.filter(([, path]) => disk.has(path))]
  return defaults.reduce((flags, [name, value]) => (flags.has(name) ? flags : flags.with(name, value)), given)
}
