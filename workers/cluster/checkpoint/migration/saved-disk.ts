import type { DiskEntry } from '#workers/os/fs/disk-entries.ts'
import type { Cluster } from '../../cluster.ts'
import type { MachineState } from '../machine-state.ts'

/** The text files of a machine in a checkpoint: its saved changes over those of a new machine. */
export class SavedDisk {
  readonly machine: MachineState
  readonly #stockCluster: Cluster
  #stock: ReadonlyMap<string, string> | undefined

  /** `stockCluster` is never powered on. */
  constructor(machine: MachineState, stockCluster: Cluster) {
    this.machine = machine
    this.#stockCluster = stockCluster
  }

  /** By path. Computed on first use, because most machines need no migration. */
  get stock(): ReadonlyMap<string, string> {
    if (this.#stock) return this.#stock
    const { name } = this.machine
    const spec = this.machine.spec ?? this.#stockCluster.topology.machines.find((one) => one.name === name)
    const entries = spec ? this.#stockCluster.install(spec).disk.changes() : []
    this.#stockCluster.simulation.removeMachine(name)
    this.#stock = new Map(entries.map((entry) => [entry.path, textOf(entry) ?? '']))
    return this.#stock
  }

  read(path: string): string | undefined {
    const saved = this.machine.files.findLast(
      (entry) => entry.path === path || (entry.type === 'deleted' && path.startsWith(`${entry.path}/`)),
    )
    return saved ? textOf(saved) : this.stock.get(path)
  }
}

export function textOf(entry: DiskEntry): string | undefined {
  return entry.type === 'file' && typeof entry.data === 'string' ? entry.data : undefined
}
