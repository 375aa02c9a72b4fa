// The images of network add-ons, for the registry that serves them and the runtime that runs them.

type NetworkImage = {
  readonly repositories: readonly string[]
  readonly megabytes: number
  /** The catalog program behind each executable. The first is the image's default command. */
  readonly executables: Readonly<Record<string, string>>
  readonly user?: string
}

const flannel = (suffix: string): string[] =>
  [
    'ghcr.io/flannel-io/',
    'docker.io/flannel/',
    'docker.io/flannelcni/',
    'quay.io/coreos/',
    'docker.io/rancher/mirrored-flannelcni-',
  ].map((prefix) => `${prefix}flannel${suffix}`)
const hosted = (name: string): string[] => [`quay.io/${name}`, `docker.io/${name}`]

export const networkImages: readonly NetworkImage[] = [
  {
    repositories: flannel(''),
    megabytes: 34,
    executables: { '/opt/bin/flanneld': 'flanneld', '/opt/bin/install-conf': 'flannel-install-conf' },
  },
  { repositories: flannel('-cni-plugin'), megabytes: 5, executables: { '/flannel': 'cni-plugin' } },
  {
    repositories: hosted('calico/cni'),
    megabytes: 72,
    executables: {
      '/opt/cni/bin/install': 'calico-install',
      '/install-cni.sh': 'calico-install',
      '/opt/cni/bin/calico-ipam': 'cni-plugin',
    },
  },
  {
    repositories: hosted('calico/node'),
    megabytes: 157,
    executables: { '/usr/bin/calico-node': 'calico-node', '/usr/bin/calico': 'calico' },
  },
  {
    repositories: hosted('calico/calico'),
    megabytes: 72,
    executables: { '/usr/bin/calico': 'calico', '/usr/bin/calico-ipam': 'cni-plugin' },
    user: '10001',
  },
  {
    repositories: hosted('calico/kube-controllers'),
    megabytes: 52,
    executables: {
      '/usr/bin/kube-controllers': 'calico-kube-controllers',
      '/usr/bin/check-status': 'calico-check-status',
    },
    user: '999',
  },
  {
    repositories: hosted('tigera/operator'),
    megabytes: 25,
    executables: { '/usr/bin/operator': 'tigera-operator' },
    user: '10001',
  },
  { repositories: hosted('metallb/controller'), megabytes: 36, executables: { '/controller': 'metallb-controller' } },
  { repositories: hosted('metallb/speaker'), megabytes: 56, executables: { '/speaker': 'metallb-speaker' } },
]
