// Starts the dockershim of a kubelet up to 1.23. Like cmd/kubelet's runDockershim.
import { dockerInfo, dockerIsDown, serveDockershim } from '../../component-base/dockershim.ts'
import type { Host } from '../../simulation/host.ts'

/** Returns why the kubelet cannot run, or undefined once unix:///var/run/dockershim.sock serves the CRI. */
export async function startDockershim(host: Host, cgroupDriver: string): Promise<string | undefined> {
  // At boot dockerd starts in the same instant.
  if (host.processes.isActive('docker')) await host.clock.sleep(100)
  const docker = await dockerInfo(host)
  if (!docker) return `failed to run Kubelet: failed to get docker version: ${dockerIsDown}`
  if (docker.cgroupDriver !== cgroupDriver)
    return `failed to run Kubelet: misconfiguration: kubelet cgroup driver: "${cgroupDriver}" is different from docker cgroup driver: "${docker.cgroupDriver}"`
  serveDockershim(host, '/run/dockershim.sock', docker.version)
  return undefined
}
