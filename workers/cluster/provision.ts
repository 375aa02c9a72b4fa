// Prepares the disk of a preset machine: what differs from its base image before the first boot.

import type { MachineRole, Topology, TopologyMachine } from '../contract/topology.ts'
import { epochMs } from '../os/fs/file-system.ts'
import { swapSignature } from '../os/kernel/fstab.ts'
import { installService } from '../os/systemd/install-service.ts'
import type { Machine } from '../simulation/machine.ts'
import { etcdFlags, isInCloud, isNode, kubeadmFiles } from './kubeadm-files.ts'

/** The space that the operating system takes. */
const systemDiskBytes = 2.5 * 2 ** 30
const privateFile = /\.(key|pem)$|^\/etc\/kubernetes\/.*\.(conf|yaml)$|\/\.kube\/config$/

const daemons: Partial<Record<MachineRole, string>> = {
  cloud: 'cloud',
  'load-balancer': 'haproxy',
  registry: 'registry',
  visitors: 'visitors',
}

export function provision(machine: Machine, spec: TopologyMachine, topology: Topology, clockOffsetMs = 0): void {
  const { disk } = machine
  disk.fs.storage.usedBytes += systemDiskBytes
  disk.install('/etc/hostname', `${spec.name}\n`)
  if (spec.image) return installSwapFile(machine)
  for (const [path, text] of Object.entries(kubeadmFiles(spec, topology, epochMs + clockOffsetMs)))
    disk.install(path, text, privateFile.test(path) ? { mode: 0o600 } : {})
  if (isNode(spec))
    disk.install(
      '/var/lib/kubelet/kubeadm-flags.env',
      `KUBELET_KUBEADM_ARGS="${kubeletFlags(spec, topology).join(' ')}"\n`,
    )
  if (spec.role === 'etcd') installEtcd(machine, etcdFlags(spec, topology))
  const name = daemons[spec.role]
  if (name) installService(machine, { name, executable: name, args: [], restartMs: 1000 })
}

function installSwapFile({ disk }: Machine): void {
  disk.install('/swapfile', swapSignature, { mode: 0o600 })
  disk.fs.truncate('/swapfile', 2 ** 30)
  disk.install('/etc/fstab', `${disk.readText('/etc/fstab')}/swapfile none swap defaults 0 0\n`)
}

export function installEtcd(machine: Machine, args: readonly string[]): void {
  installService(machine, { name: 'etcd', executable: 'etcd', args, restartMs: 10_000 })
}

function kubeletFlags({ name, address, role }: TopologyMachine, topology: Topology): string[] {
  return [
    `--hostname-override=${name}`,
    `--node-ip=${address}`,
    ...(role === 'control-plane' ? ['--register-with-taints=node-role.kubernetes.io/control-plane=:NoSchedule'] : []),
    ...(isInCloud(topology) ? ['--cloud-provider=external'] : []),
  ]
}
