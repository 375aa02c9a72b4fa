// dra-example-driver: pretends that its node has GPUs, and gives them to pods that claim some. What it does is fetched when the
// first one runs.
import { addonFlags } from '../../component-base/addon-flags.ts'
import type { Program } from '../../simulation/host.ts'

export const draExampleDriver: Program = async (host) => {
  addonFlags(host, { harmless: 'logging-format v:int', unsupported: 'cdi-root kubeconfig node-name num-devices' })
  const { runKubeletPlugin } = await host.load(() => import('./kubelet-plugin.ts'))
  return runKubeletPlugin(host)
}
