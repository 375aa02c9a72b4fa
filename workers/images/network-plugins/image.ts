// The images of network plugins and MetalLB. Those of plugins that are not simulated say so and exit.

import { notSupported } from '../../apimachinery/not-supported.ts'
import { binary } from '../../os/fs/executable.ts'
import { networkImages } from '../../well-known/network-images.ts'
import type { ImageBehavior } from '../behavior.ts'
import { exitWith } from '../server-flags.ts'

const executable = (text: string) => ({ text, mode: 0o755 })

const others: Readonly<Record<string, readonly string[]>> = {
  Antrea: ['antrea-ubuntu', 'antrea-agent-ubuntu', 'antrea-controller-ubuntu'].map(
    (name) => `docker.io/antrea/${name}`,
  ),
  Cilium: ['quay.io', 'docker.io'].flatMap((registry) =>
    ['cilium', 'operator', 'operator-generic'].map((name) => `${registry}/cilium/${name}`),
  ),
  kindnet: ['docker.io/kindest/kindnetd', 'registry.k8s.io/networking/kindnet'],
  'kube-router': ['docker.io/cloudnativelabs/kube-router'],
  Multus: ['ghcr.io/k8snetworkplumbingwg/multus-cni'],
  Romana: ['agent', 'daemon', 'listener'].map((name) => `quay.io/romana/${name}`),
  'Weave Net': ['weaveworks', 'rajchaudhuri'].flatMap((owner) =>
    ['kube', 'npc'].map((name) => `docker.io/${owner}/weave-${name}`),
  ),
}

/** What their manifests run. `/app` is the entrypoint that the registry gives an image that it does not know. */
const otherCommands = [
  ...'/app /home/weave/init.sh /home/weave/launch.sh /install_multus /thin_entrypoint /usr/src/multus-cni/bin/multus-daemon'.split(
    ' ',
  ),
  ...'antrea-agent antrea-controller install_cni cilium cilium-agent cilium-dbg cilium-operator cilium-operator-generic kindnetd kube-router'
    .split(' ')
    .map((name) => `/usr/bin/${name}`),
]

export const networkPluginImages: readonly ImageBehavior[] = [
  ...networkImages.map(
    ({ repositories, executables }): ImageBehavior => ({
      repositories,
      userland: 'busybox',
      commands: {},
      files: Object.fromEntries(
        Object.entries(executables).map(([path, program]) => [path, executable(binary(program))]),
      ),
      memoryBytes: 24 << 20,
      idleCpuMillis: 3,
    }),
  ),
  ...Object.entries(others).map(([name, repositories]): ImageBehavior => {
    const message = notSupported(name, 'Use flannel or Calico as the network plugin.')
    const files = Object.fromEntries(otherCommands.map((path) => [path, executable(binary('network-plugin'))]))
    const commands: ImageBehavior['commands'] = { 'network-plugin': () => async (host) => exitWith(host, message) }
    return { repositories, userland: 'busybox', commands, files, memoryBytes: 1 << 20 }
  }),
]
