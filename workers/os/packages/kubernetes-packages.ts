// The packages of pkgs.k8s.io.
import { binaries, binary } from '../fs/executable.ts'
import { serviceUnit } from '../systemd/install-service.ts'
import type { Package } from './package.ts'

/** Each minor release has its own repository. `release` is, for example, `v1.36.2`. */
export function kubernetesRepository(release: string): string {
  return `https://pkgs.k8s.io/core:/stable:/v${minorOf(release)}`
}

function minorOf(release: string): string {
  return release.replace(/^v|\.\d+$/g, '')
}

const unitPath = '/usr/lib/systemd/system/kubelet.service'
const unit = serviceUnit(
  'kubelet: The Kubernetes Node Agent',
  'ExecStart=/usr/bin/kubelet\nRestart=always\nStartLimitInterval=0\nRestartSec=10',
  'Documentation=https://kubernetes.io/docs/\nWants=network-online.target\nAfter=network-online.target\n',
)

const dropIn = (extraArgsFile: string) => `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
# Written by kubeadm when the node joins
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
# For flags of your own: KUBELET_EXTRA_ARGS
EnvironmentFile=-${extraArgsFile}
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`

export function criToolsPackage(release: string): Package {
  return {
    name: 'cri-tools',
    version: `${minorOf(release)}.0-1.1`,
    description: 'container runtime client',
    files: binaries('/usr/bin', ['crictl']),
  }
}

export const cniPluginsPackage: Package = {
  name: 'kubernetes-cni',
  version: '1.8.0-1.1',
  description: 'reference CNI plugins',
  files: Object.fromEntries(
    'bandwidth bridge firewall host-local loopback portmap ptp tuning'
      .split(' ')
      .map((name) => [`/opt/cni/bin/${name}`, { text: binary('cni-plugin'), mode: 0o755 }]),
  ),
}

/** `release` is, for example, `v1.36.2`; `revision` ends the package version. */
export function kubernetesPackages(
  release: string,
  revision = '1.1',
  extraArgsFile = '/etc/default/kubelet',
): Package[] {
  const define = (name: string, description: string, files = {}): Package => ({
    name,
    description,
    version: `${release.slice(1)}-${revision}`,
    files: { ...binaries('/usr/bin', [name], release), ...files },
  })
  const kubeletFiles = {
    [unitPath]: unit,
    [extraArgsFile]: 'KUBELET_EXTRA_ARGS=\n',
    '/etc/kubernetes/manifests': {},
  }
  return [
    {
      ...define('kubeadm', 'Kubernetes cluster bootstrap tool', {
        [`${unitPath}.d/10-kubeadm.conf`]: dropIn(extraArgsFile),
      }),
      depends: ['cri-tools'],
      // A kubelet that was installed earlier runs standalone, and would keep port 10250.
      reconfigures: 'kubelet.service',
    },
    define('kubectl', 'Kubernetes command-line client'),
    {
      ...define('kubelet', 'Kubernetes node agent', kubeletFiles),
      depends: ['iptables', 'kubernetes-cni'],
      service: 'kubelet.service',
    },
  ]
}
