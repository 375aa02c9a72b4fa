// What a checkpoint holds of one machine, and how it is taken from a running one.
import type { DiskEntry } from '../../os/fs/disk-entries.ts'
import type { Machine, RuntimeState } from '../../simulation/machine.ts'
import { Cluster } from '../cluster.ts'
import { type EtcdDirectory, extractEtcd } from './etcd-files.ts'

export type MachineState = {
  readonly name: string
  readonly on: boolean
  /** What a reboot would lose. */
  readonly runtime: RuntimeState
  /** What differs from a newly installed machine. */
  readonly files: readonly DiskEntry[]
  readonly etcd: readonly EtcdDirectory[]
  /** The files are laid out as in release 0.1.0. */
  readonly isFormat1?: true
}

type StockFiles = ReadonlyMap<string, DiskEntry>

const stockByCluster = new WeakMap<Cluster, ReadonlyMap<string, StockFiles>>()

/** Kept even if unchanged: with the manifests of another release, the kubelet would replace the control plane. */
export function isStaticPodManifest(path: string): boolean {
  return path.startsWith('/etc/kubernetes/manifests/')
}

export function captureMachine(cluster: Cluster, machine: Machine): MachineState {
  const missing = new Map(stockFilesOf(cluster).get(machine.name))
  const changed = machine.disk
    .changes((path) => path.endsWith('/.kube/cache'))
    .filter((entry) => {
      const stock = missing.get(entry.path)
      missing.delete(entry.path)
      return !stock || isStaticPodManifest(entry.path) || contentOf(stock) !== contentOf(entry)
    })
  const deleted = [...missing.keys()]
    .filter((path) => !machine.disk.fs.tryLstat(path))
    .map((path): DiskEntry => ({ type: 'deleted', path }))
  return {
    name: machine.name,
    on: machine.on,
    runtime: machine.runtimeState(),
    ...extractEtcd([...deleted, ...changed]),
  }
}

/** Read from a second cluster that is never powered on, so that a run which is not saved pays nothing. */
function stockFilesOf(cluster: Cluster): ReadonlyMap<string, StockFiles> {
  const known = stockByCluster.get(cluster)
  if (known) return known
  const { simulation } = new Cluster({
    seed: cluster.simulation.seed,
    topology: cluster.topology,
    settle: async () => {},
  })
  const stock = new Map(
    simulation.machines.map(({ name, disk }) => [name, new Map(disk.changes().map((entry) => [entry.path, entry]))]),
  )
  stockByCluster.set(cluster, stock)
  return stock
}

function contentOf(entry: DiskEntry): string {
  return JSON.stringify({ ...entry, modifiedAtMs: 0 })
}
