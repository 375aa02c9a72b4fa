// How kubelets before 1.27 choose their runtime. Up to 1.23 the default is Docker, through the built-in dockershim.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { failConfig } from '../../component-base/run.ts'
import type { Flags } from '../../lib/flags/pflag.ts'
import type { Host } from '../../simulation/host.ts'
import type { KubeletConfig } from './config.ts'

const dockershimEndpoint = 'unix:///var/run/dockershim.sock'

/** Returns the CRI endpoint, and starts dockershim if that serves it. */
export async function startLegacyRuntime(
  host: Host,
  minor: number,
  flags: Flags,
  config: KubeletConfig,
): Promise<string> {
  const runtime = flags.string('container-runtime') || (minor < 24 ? 'docker' : 'remote')
  const endpoint = flags.string('container-runtime-endpoint')
  if (runtime === 'remote')
    return (
      endpoint ||
      failConfig(
        'failed to validate kubelet flags: the container runtime endpoint address was not specified or empty, use --container-runtime-endpoint to set',
      )
    )
  if (runtime !== 'docker' || minor >= 24)
    failConfig(
      `failed to validate kubelet flags: unsupported CRI runtime: "${runtime}"${minor < 24 ? '' : ', only "remote" is currently supported'}`,
    )
  if (flags.string('network-plugin') !== 'cni') failConfig(notSupported('dockershim without --network-plugin=cni'))
  const { startDockershim } = await host.load(() => import('./dockershim.ts'))
  const error = await startDockershim(host, config.cgroupDriver)
  return error ? failConfig(error) : dockershimEndpoint
}
