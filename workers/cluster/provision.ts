// Prepares the disk of a preset machine: what differs from its base image before the first boot.

import type { MachineRole, Topology, TopologyMachine } from '../contract/topology.ts'
import { epochMs } from '../os/fs/file-system.ts'
import { swapSignature } from '../os/kernel/fstab.ts'
import { machineId } from '../os/kernel/machine-id.ts'
import { enablementLink, installService, serviceUnit } from '../os/systemd/install-service.ts'
import type { Machine } from '../simulation/machine.ts'
import { etcdFlags, isInCloud, isNode, kubeadmFiles, toolOf } from './kubeadm-files.ts'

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

/** Its certificates are valid from `sinceEpochMs` after the start of the calendar. */
export function provision(machine: Machine, spec: TopologyMachine, topology: Topology, sinceEpochMs = 0): void {
  const { disk } = machine
  disk.fs.storage.usedBytes += systemDiskBytes
  disk.install('/etc/hostname', `${spec.name}\n`)
  disk.install('/etc/machine-id', `${machineId(spec.name)}\n`, { mode: 0o444 })
  if (spec.image) return installSwapFile(machine)
  for (const [path, text] of Object.entries(kubeadmFiles(spec, topology, epochMs + sinceEpochMs)))
    disk.install(path, text, privateFile.test(path) ? { mode: 0o600 } : {})
  if (isNode(spec)) disk.install(kubeletFlagsPath, `KUBELET_KUBEADM_ARGS="${kubeletFlags(spec, topology).join(' ')}"\n`)
  if (spec.runtime === 'docker') switchToDocker(machine)
  if (spec.role === 'laptop' && toolOf(topology)) installDocker(machine, 'docker', [])
  if (spec.role === 'etcd') installEtcd(machine, etcdFlags(spec, topology))
  const name = daemons[spec.role]
  if (name) installService(machine, { name, executable: name, args: [], restartMs: 1000 })
}

const dockerEndpoint = 'unix:///run/cri-dockerd.sock'

function switchToDocker(machine: Machine): void {
  installDocker(machine, 'cri-dockerd', [
    'curl -fsSLo /tmp/cri-dockerd.deb https://github.com/Mirantis/cri-dockerd/releases/download/v0.3.21/cri-dockerd_0.3.21.3-0.debian-bookworm_amd64.deb',
    'dpkg -i /tmp/cri-dockerd.deb',
  ])
  machine.disk.install('/etc/crictl.yaml', `runtime-endpoint: ${dockerEndpoint}\n`)
}

/** The packages are installed at the first boot, as cloud-init would, so that other clusters do not load them. */
function installDocker({ disk }: Machine, lastBinary: string, moreCommands: readonly string[]): void {
  const path = '/etc/systemd/system/install-docker.service'
  // DNS does not answer at power-on.
  const commands = ['sleep 1', 'apt-get install -y docker.io', ...moreCommands].map(
    (command) => `ExecStart=/usr/bin/${command}\n`,
  )
  const unit = `ConditionPathExists=!/usr/bin/${lastBinary}\nBefore=kubelet.service\nStartLimitIntervalSec=0\n`
  disk.install(
    path,
    serviceUnit('Install Docker', `Type=oneshot\n${commands.join('')}Restart=on-failure\nRestartSec=2`, unit),
  )
  disk.fs.mkdir('/etc/systemd/system/multi-user.target.wants', { recursive: true })
  disk.fs.symlink(path, enablementLink('install-docker.service'))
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
    ...(spec.runtime === 'docker' ? [`--container-runtime-endpoint=${dockerEndpoint}`] : []),
    ...(isInCloud(topology) ? ['--cloud-provider=external'] : []),
  ]
}

export function nodeLabels({ zone, labels }: TopologyMachine): Record<string, string> {
  return { ...labels, ...(zone && { 'topology.kubernetes.io/zone': zone }) }
}

/** The labels and taints that the kubelet gives its Node when it registers. */
export function registrationFlags(spec: TopologyMachine): string[] {
  const labels = Object.entries(nodeLabels(spec)).map((pair) => pair.join('='))
  const own = spec.role === 'control-plane' && !spec.tool ? ['node-role.kubernetes.io/control-plane=:NoSchedule'] : []
  const taints = [...own, ...(spec.taints ?? [])]
  return [
    ...(labels.length > 0 ? [`--node-labels=${labels.join()}`] : []),
    ...(taints.length > 0 ? [`--register-with-taints=${taints.join()}`] : []),
  ]
}
