// A machine's container runtime for the inspector: its daemons, and the processes under each shim.
import type { IsolatedContainer, RuntimeLink, ShimView } from '../contract/runtime.ts'
import { findInPath } from '../os/fs/executable.ts'
import type { ContainerIsolation } from '../os/kernel/namespaces.ts'
import type { Machine } from '../simulation/machine.ts'

const kubeletFiles = ['kubeadm-flags.env', 'instance-config.yaml', 'config.yaml'].map(
  (name) => `/var/lib/kubelet/${name}`,
)

/** The chain is the one that is configured, so that a stopped daemon shows as the missing link. */
export function runtimeChain({ processes, disk: { fs } }: Machine): RuntimeLink[] {
  const daemon = (name: string) => [...processes].find((one) => one.name === name && !one.container)
  const link = (name: RuntimeLink['name'], process = name as string): RuntimeLink => ({
    name,
    pid: daemon(process)?.pid,
  })
  const kubeletPath = findInPath(fs, 'kubelet')
  const docker = findInPath(fs, 'dockerd') ? [link('dockerd')] : []
  if (!kubeletPath) return [...docker, link('containerd')]
  const settings = [...(daemon('kubelet')?.options.args ?? []), ...kubeletFiles.map((path) => fs.tryRead(path))].join(
    ' ',
  )
  const hasDockershim =
    Number(/ v1\.(\d+)/.exec(fs.tryRead(kubeletPath) ?? '')?.[1]) <= 23 &&
    !settings.includes('container-runtime=remote')
  const adapter = settings.includes('cri-dockerd.sock')
    ? link('cri-dockerd')
    : hasDockershim
      ? link('dockershim', 'kubelet')
      : undefined
  return [link('kubelet'), ...(adapter ? [adapter, link('dockerd')] : []), link('containerd')]
}

/** The pods of users come first. */
export function shimsOf({ processes }: Machine): ShimView[] {
  const shims = new Map<number, ShimView>()
  for (const { parent, container, pid } of processes) {
    const isolation =
      parent?.name === 'containerd-shim' ? (container?.isolation as ContainerIsolation | undefined) : undefined
    if (!parent || !isolation) continue
    const {
      about,
      cgroup,
      limits,
      namespaces: { net, uts, ipc, pid: pids, mnt },
    } = isolation
    const view: IsolatedContainer = {
      name: about.name,
      image: about.image,
      pid,
      isStandIn: about.isStandIn === true,
      namespaces: { net, uts, ipc, pid: pids, mnt },
      cgroup,
      memoryBytes: container?.memoryBytes ?? 0,
      memoryLimitBytes: limits?.memoryBytes ?? 0,
      cpuLimitMillis: limits?.cpuMillis ?? 0,
    }
    const containers = [...(shims.get(parent.pid)?.containers ?? []), view]
    shims.set(parent.pid, { pid: parent.pid, label: about.pod || about.name, isPod: about.pod !== '', containers })
  }
  const rank = ({ label }: ShimView) => Number(/^(kube-|local-path-storage\/)/.test(label))
  return [...shims.values()].sort((a, b) => rank(a) - rank(b) || a.pid - b.pid)
}
