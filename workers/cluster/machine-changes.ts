// Adds, changes and removes the machines of a running cluster.
import type { TopologyMachine } from '../contract/topology.ts'
import type { Machine } from '../simulation/machine.ts'
import type { Cluster } from './cluster.ts'
import { isNode } from './kubeadm-files.ts'
import { kubeletFlagsPath, registrationFlags } from './provision.ts'

/** Installs a machine, which stays off. */
export function addMachine(cluster: Cluster, spec: TopologyMachine): Machine {
  const others = cluster.simulation.machines
  const machine = install(cluster, spec)
  for (const other of others) editHosts(other, [], [spec])
  // Its image lists the machines that the run began with.
  editHosts(machine, cluster.topology.machines, [...cluster.machines.values()])
  updateInstances(cluster)
  return machine
}

/** Destroys a machine with its disk. Its Node object stays. */
export function removeMachine(cluster: Cluster, spec: TopologyMachine): void {
  uninstall(cluster, spec)
  for (const other of cluster.simulation.machines) editHosts(other, [spec], [])
  updateInstances(cluster)
}

/** Keeps the disk. A running machine reboots if its size changes. */
export function updateMachine(cluster: Cluster, spec: TopologyMachine): void {
  const machine = cluster.simulation.machine(spec.name)
  if (!machine) return
  const { cpuMillis, memoryBytes } = spec
  const reboots = machine.on && (cpuMillis !== machine.spec.cpuMillis || memoryBytes !== machine.spec.memoryBytes)
  const flags = machine.disk.readText(kubeletFlagsPath)
  if (flags !== undefined && !spec.image) {
    const kept = flags.replace(/ ?--(node-labels|register-with-taints)=[^\s"]*/g, '')
    machine.disk.install(kubeletFlagsPath, kept.replace(/"\s*$/, `${['', ...registrationFlags(spec)].join(' ')}"\n`))
  }
  if (reboots) shutDown(machine)
  machine.spec = { ...machine.spec, cpuMillis, memoryBytes }
  cluster.machines.set(spec.name, spec)
  cluster.simulation.trace.append({ type: 'topology', machine: spec.name, change: 'changed', spec })
  updateInstances(cluster)
  if (reboots) machine.powerOn()
}

/** Powers a machine off without losing unsynced writes. */
export function shutDown(machine: Machine): void {
  machine.disk.fs.storage.flush()
  machine.powerOff()
}

/**
 * Gives a new cluster the machines of a checkpoint, before their files are restored. A machine without `spec` is as the
 * topology has it.
 */
export function restoreTopology(
  cluster: Cluster,
  states: readonly { readonly name: string; readonly spec?: TopologyMachine }[],
): void {
  const unchanged = new Set(states.flatMap(({ name, spec }) => (spec ? [] : [name])))
  for (const spec of cluster.topology.machines) if (!unchanged.has(spec.name)) uninstall(cluster, spec)
  for (const { spec } of states) if (spec) install(cluster, spec)
}

function install(cluster: Cluster, spec: TopologyMachine): Machine {
  const machine = cluster.install(spec)
  cluster.simulation.trace.append({ type: 'topology', machine: spec.name, change: 'added', spec })
  return machine
}

function uninstall({ simulation, machines }: Cluster, spec: TopologyMachine): void {
  simulation.removeMachine(spec.name)
  machines.delete(spec.name)
  simulation.trace.append({ type: 'topology', machine: spec.name, change: 'removed', spec })
}

/** Edits /etc/hosts where the presets manage it: such a file names the laptop. */
function editHosts({ disk }: Machine, removed: readonly TopologyMachine[], added: readonly TopologyMachine[]): void {
  const text = disk.readText('/etc/hosts') ?? ''
  if (!/\slaptop$/m.test(text)) return
  const obsolete = new Set([...removed, ...added].map(({ name, address }) => `${address} ${name}`))
  const kept = text
    .trimEnd()
    .split('\n')
    .filter((line) => !obsolete.has(line.replace('\t', ' ')))
  disk.install('/etc/hosts', `${[...kept, ...added.map(({ name, address }) => `${address}\t${name}`)].join('\n')}\n`)
}

function updateInstances({ machines, simulation }: Cluster): void {
  const all = [...machines.values()]
  const provider = simulation.machine(all.find(({ role }) => role === 'cloud')?.name ?? '')
  provider?.disk.install('/etc/cloud/instances.json', JSON.stringify(all.filter(isNode)))
}
