// Publishes an image that the user defined in the simulated registry.
import type { Cluster } from '../cluster/cluster.ts'
import type { RecordedInput } from '../contract/recording.ts'
import { registeredPathOf } from '../protocols/registry.ts'
import type { Outcome } from './outcome.ts'

export function registerImage(
  { simulation }: Cluster,
  { name, labels }: Omit<Extract<RecordedInput, { type: 'image' }>, 'atMs'>,
): Outcome<void> {
  const registry = simulation.machine('registry')
  const path = registeredPathOf(name)
  if (!registry || !path)
    throw new Error(`cannot register "${name}": ${registry ? 'invalid image name' : 'there is no registry'}`)
  simulation.input('exec', `registerImage ${name}`, () => registry.disk.install(path, JSON.stringify(labels)))
  return { result: Promise.resolve() }
}
