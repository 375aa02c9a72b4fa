// The container runtime as kubeadm uses it: through CRI or, before 1.24, through Docker's API.

import { dockerIsDown } from '../../component-base/dockershim.ts'
import type { Containerd, ContainerdResponse } from '../../protocols/containerd.ts'
import type { CriRequest } from '../../protocols/cri.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { containerdEndpoint, criAddress } from '../../well-known/cri-endpoint.ts'
import { fail, KubeadmError } from './kubeadm-error.ts'

export const dockershimSocket = '/var/run/dockershim.sock'

/** Each method throws a KubeadmError. */
export type ContainerRuntime = {
  readonly socket: string
  checkRunning(): Promise<void>
  hasImage(image: string): Promise<boolean>
  pull(image: string): Promise<void>
  removePods(): Promise<void>
}

export function containerRuntime(host: Host, minor: number, given: string | undefined): ContainerRuntime {
  const socket = given || detectSocket(host, minor)
  if (minor >= 24) return runtimeAt(host, socket.replace(/^\//, 'unix:///'))
  return runtimeAt(host, criAddress(socket) === criAddress(dockershimSocket) ? dockershimSocket : socket)
}

/** Like DetectCRISocket. Before 1.24 Docker wins over the containerd that it runs on. */
function detectSocket({ fs }: Host, minor: number): string {
  const exists = (path: string): boolean => fs.tryStat(path.replace('unix://', '')) !== undefined
  const containerd = minor < 24 ? '/run/containerd/containerd.sock' : containerdEndpoint.replace('/run', '/var/run')
  if (minor < 24) return exists('/run/docker.sock') || !exists(containerd) ? dockershimSocket : containerd
  const found = [containerd, 'unix:///var/run/cri-dockerd.sock'].filter(exists)
  if (found.length > 1)
    fail(
      `found multiple CRI endpoints on the host. Please define which one do you wish to use by setting the 'criSocket' field in the kubeadm configuration file: ${found.join(', ')}`,
    )
  return found[0] ?? containerd
}

function runtimeAt(host: Host, socket: string): ContainerRuntime {
  // dockershim is part of the kubelet, which does not run yet.
  const isDocker = socket === dockershimSocket
  const send = (call: CriRequest): Promise<ContainerdResponse> =>
    isDocker
      ? host.network.call<Containerd>('cri', 'unix:/run/docker.sock', { type: 'Pods', namespace: '', call })
      : host.network.call<Containerd>('cri', criAddress(socket), call)
  const call = async (request: CriRequest): Promise<ContainerdResponse> => {
    const response = await send(request).catch((error: Error) => {
      if (!(error instanceof NetworkError)) throw error
      if (isDocker) fail(dockerIsDown)
      const cause = error.code === 'refused' ? 'no such file or directory' : error.message
      const message = `connection error: desc = "transport: Error while dialing: dial unix ${socket.replace('unix://', '')}: connect: ${cause}"`
      return { type: 'error', code: 'Unavailable', message } as const
    })
    return response.type === 'error' ? fail(`rpc error: code = ${response.code} desc = ${response.message}`) : response
  }
  return {
    socket,
    checkRunning: async () => {
      await call({ type: 'Status' }).catch(
        prefixed(isDocker ? 'docker info' : `validate CRI v1 runtime API for endpoint "${socket}"`),
      )
    },
    hasImage: async (image) => {
      const response = await call({ type: 'ImageStatus', image })
      return response.type === 'ImageStatus' && response.image !== undefined
    },
    pull: async (image) => {
      await call({ type: 'PullImage', image }).catch(prefixed(`failed to pull image ${image}`))
    },
    removePods: async () => {
      const response = await call({ type: 'ListPodSandbox' })
      for (const { id: sandboxId } of response.type === 'ListPodSandbox' ? response.items : []) {
        await call({ type: 'StopPodSandbox', sandboxId })
        await call({ type: 'RemovePodSandbox', sandboxId })
      }
    },
  }
}

function prefixed(prefix: string): (error: Error) => never {
  return (error) => {
    throw error instanceof KubeadmError ? new KubeadmError(`${prefix}: ${error.message}`) : error
  }
}
