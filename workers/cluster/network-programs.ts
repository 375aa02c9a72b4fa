// The programs of network plugins and load balancers. Each group loads on first use.
import type { Program } from '../simulation/host.ts'

const groups: Readonly<Record<string, () => Promise<{ programs: Readonly<Record<string, Program>> }>>> = {
  'calico calico-check-status calico-install calico-kube-controllers calico-node tigera-operator': () =>
    import('../cni/calico/main.ts'),
  'cni-plugin': () => import('../cni/plugins/main.ts'),
  'flanneld flannel-install-conf': () => import('../cni/flannel/main.ts'),
  'metallb-controller metallb-speaker': () => import('../addons/metallb/main.ts'),
}

export const networkPrograms: Readonly<Record<string, Program>> = Object.fromEntries(
  Object.entries(groups).flatMap(([names, load]) =>
    names
      .split(' ')
      .map((name): [string, Program] => [name, async (host) => (await host.load(load)).programs[name]?.(host)]),
  ),
)
