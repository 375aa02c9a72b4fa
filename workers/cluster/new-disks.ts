// Disks that die, and members of etcd with them.
import { enablementLink } from '../os/systemd/install-service.ts'
import type { Cluster } from './cluster.ts'
import { etcdFlags, etcdManifest, etcdManifestFile } from './kubeadm-files.ts'
import { installEtcd, provision } from './provision.ts'

/** Puts an empty disk into a machine, with what kubeadm leaves on a node that joins anew. Its power goes off. */
export function replaceDisk({ topology, simulation }: Cluster, name: string): void {
  const spec = topology.machines.find((machine) => machine.name === name)
  const machine = simulation.machine(name)
  if (!spec || !machine) throw new Error(`there is no machine ${name}`)
  machine.powerOff()
  machine.disk.wipe()
  provision(machine, spec, topology)
  simulation.trace.append({ type: 'machine', machine: name, change: 'disk-replaced' })
}

/** As {@link replaceDisk}, of a machine with a member of etcd: that member is gone, and does not start again by itself. */
export function loseMember(cluster: Cluster, name: string): void {
  replaceDisk(cluster, name)
  const machine = cluster.simulation.machine(name)
  machine?.disk.remove(enablementLink('etcd'))
  machine?.disk.remove(etcdManifestFile)
}

/** Starts a member on that machine which the others have been told of. */
export function joinMember({ topology, simulation }: Cluster, name: string): void {
  const spec = topology.machines.find((machine) => machine.name === name)
  const machine = simulation.machine(name)
  if (!spec || !machine) throw new Error(`there is no machine ${name}`)
  if (spec.role === 'etcd') {
    installEtcd(machine, etcdFlags(spec, topology, true))
    machine.init?.start('etcd')
  } else machine.disk.install(etcdManifestFile, etcdManifest(spec, topology, true))
  machine.powerOn()
}
