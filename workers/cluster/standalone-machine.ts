// One machine with the laptop's software and no cluster, for trying a program against recordings and in benchmarks.
import type { Program } from '../simulation/host.ts'
import type { Machine } from '../simulation/machine.ts'
import type { Simulation } from '../simulation/simulation.ts'
import { imageFor } from './machine-images.ts'
import { programCatalog } from './program-catalog.ts'

/** `programs` replace those of the catalog. */
export function addStandaloneMachine(
  simulation: Simulation,
  programs: ReadonlyMap<string, Program>,
  name = 'vm',
  address = '192.0.2.10',
): Machine {
  const spec = { name, address, role: 'laptop', cpuMillis: 4000, memoryBytes: 8 * 2 ** 30, diskBytes: 2 ** 30 } as const
  return simulation.addMachine(spec, new Map([...programCatalog, ...programs]), imageFor(spec, { machines: [spec] }))
}
