// flannel, Calico and MetalLB.
import type { Download } from '../download.ts'
import { githubRepository } from '../github.ts'

const manifests = () => import('./network-manifests.ts')
const [flannel, calico, metalLb] = ['0.27.4', '3.31.3', '0.15.2']

export const networkSites: readonly Download[] = [
  {
    url: 'github.com/(flannel-io|coreos)/flannel/releases/download/v{version}/kube-flannel.yml',
    latest: flannel,
    body: async ({ version }) => (await manifests()).flannelManifest(version),
  },
  ...githubRepository({
    name: '(flannel-io|coreos)/flannel',
    latest: flannel,
    files: async (version) => ({ 'Documentation/kube-flannel.yml': (await manifests()).flannelManifest(version) }),
  }),
  ...githubRepository({
    name: 'projectcalico/calico',
    latest: calico,
    files: async (version) => (await manifests()).calicoFiles(version),
  }),
  ...['docs.projectcalico.org', 'projectcalico.docs.tigera.io'].flatMap((site) =>
    ['', '{release}/', 'archive/{release}/'].map(
      (prefix): Download => ({
        url: `${site}/${prefix}manifests/{file}`,
        body: async ({ file }) => (await manifests()).calicoFiles(calico)[`manifests/${file}`],
      }),
    ),
  ),
  {
    url: 'raw.githubusercontent.com/sysnet4admin/IaC/(master|main)/manifests/172.16_net_calico.yaml',
    body: async () => (await manifests()).calicoManifest(calico, '172.16.0.0/16'),
  },
  ...githubRepository({
    name: '(metallb|google)/metallb',
    defaultBranch: 'main',
    latest: metalLb,
    files: async (version) => ({
      'config/manifests/metallb-native.yaml': (await manifests()).metalLbManifest(version),
    }),
  }),
]
