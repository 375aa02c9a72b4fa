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

export const kubeletFlagsPath = '/var/lib/kubelet/kubeadm-flags.env'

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
  if (isNode(spec)) disk.install(kubeletFlagsPath, `KUBELET_KUBEADM_ARGS="${kubeletFlags(spec, topology).join(' ')}"\n`)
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

function kubeletFlags(spec: TopologyMachine, topology: Topology): string[] {
  return [
    `--hostname-override=${spec.name}`,
    `--node-ip=${spec.address}`,
    ...registrationFlags(spec),
    ...(isInCloud(topology) ? ['--cloud-provider=external'] : []),
  ]
}

export function nodeLabels({ zone, labels }: TopologyMachine): Record<string, string> {
  return { ...labels, ...(zone && { 'topology.kubernetes.io/zone': zone }) }
}

/** The labels and taints that the kubelet gives its Node when it registers. */
export function registrationFlags(spec: TopologyMachine): string[] {
  const labels = Object.entries(nodeLabels(spec)).map((pair) => pair.join('='))
  const own = spec.role === 'control-plane' ? ['node-role.kubernetes.io/control-plane=:NoSchedule'] : []
  const taints = [...own, ...(spec.taints ?? [])]
  return [
    ...(labels.length > 0 ? [`--node-labels=${labels.join()}`] : []),
    ...(taints.length > 0 ? [`--register-with-taints=${taints.join()}`] : []),
  ]
}
