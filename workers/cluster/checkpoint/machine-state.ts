// What a checkpoint holds of one machine, and how it is taken from a running one.
import type { TopologyMachine } from '../../contract/topology.ts'
import type { DiskEntry } from '../../os/fs/disk-entries.ts'
import type { Machine, RuntimeState } from '../../simulation/machine.ts'
import { Cluster } from '../cluster.ts'
import { type EtcdDirectory, extractEtcd } from './etcd-files.ts'
import { captureNetwork, type NetworkState } from './network-state.ts'

export type MachineState = {
  readonly name: string
  /** Present if the machine was added or changed during the run. */
  readonly spec?: TopologyMachine
  readonly on: boolean
  /** What a reboot would lose. */
  readonly runtime: RuntimeState
  readonly network?: NetworkState | undefined
  /** What differs from a newly installed machine. */
  readonly files: readonly DiskEntry[]
  readonly etcd: readonly EtcdDirectory[]
  /** The files are laid out as in release 0.1.0. */
  readonly isFormat1?: true
}

type StockFiles = ReadonlyMap<string, DiskEntry>

/** A second cluster that is never powered on, so that a run which is not saved pays nothing. */
type Stock = { readonly cluster: Cluster; readonly files: WeakMap<TopologyMachine, StockFiles> }

const stockByCluster = new WeakMap<Cluster, Stock>()

/** Kept even if unchanged: with the manifests of another release, the kubelet would replace the control plane. */
export function isStaticPodManifest(path: string): boolean {
  return path.startsWith('/etc/kubernetes/manifests/')
}

export function captureMachine(cluster: Cluster, machine: Machine): MachineState {
  const spec = cluster.machines.get(machine.name)
  const missing = new Map(spec && stockFilesOf(cluster, spec))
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
    ...(spec && !cluster.topology.machines.includes(spec) && { spec }),
    on: machine.on,
    runtime: machine.runtimeState(),
    network: captureNetwork(machine),
    ...extractEtcd([...deleted, ...changed]),
  }
}

function stockFilesOf(cluster: Cluster, spec: TopologyMachine): StockFiles {
  const { simulation, topology } = cluster
  const stock: Stock = stockByCluster.get(cluster) ?? {
    cluster: new Cluster({ seed: simulation.seed, topology, settle: async () => {}, isEmpty: true }),
    files: new WeakMap(),
  }
  stockByCluster.set(cluster, stock)
  const known = stock.files.get(spec)
  if (known) return known
  // One machine at a time: installing thousands at once would block the worker for seconds.
  const { disk } = stock.cluster.install(spec)
  stock.cluster.simulation.removeMachine(spec.name)
  const files = new Map(disk.changes().map((entry) => [entry.path, entry]))
  stock.files.set(spec, files)
  return files
}

function contentOf(entry: DiskEntry): string {
  return JSON.stringify({ ...entry, modifiedAtMs: 0 })
}
