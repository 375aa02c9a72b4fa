// A stored cluster cannot be given other machines or another seed, so flags that ask for them are refused.
import { unrecordedVersion } from '../../common/recording/kubernetes-version.ts'
import { type TopologyKind, topologyKinds, topologyOf } from '../../workers/cluster/topology.ts'
import type { Recording } from '../../workers/contract/recording.ts'
import type { Topology } from '../../workers/contract/topology.ts'
import { OperandError } from '../flags.ts'

/** By the name of the flag. Only those on the command line are present. */
export type GivenFlags = { readonly [Name in 'nodes' | 'topology' | 'kubernetes' | 'seed']?: number | string }

export function checkFlags(given: GivenFlags, { topology, seed }: Recording, directory: string): void {
  const nodes = topology.machines.filter(({ role }) => role === 'worker').length
  const stored = {
    nodes,
    topology: kindOf(topology, nodes),
    kubernetes: topology.kubernetesVersion ?? unrecordedVersion,
    seed,
  }
  const names = (Object.keys(given) as (keyof GivenFlags)[]).filter((name) => given[name] !== stored[name])
  if (names.length === 0) return
  const differences = names.map((name) => `--${name} ${stored[name] ?? 'of its own'}, not ${given[name]}`)
  throw new OperandError(
    `the cluster in ${directory} was created with ${differences.join('; ')}. Leave out ${names.length > 1 ? 'these flags' : 'this flag'} to continue it, or choose another --data directory`,
  )
}

/** The page's topologies also have a machine for visitors, and smaller ones. */
function kindOf(topology: Topology, workerCount: number): TopologyKind | undefined {
  const outline = ({ machines }: Topology): string =>
    machines
      .filter(({ role }) => role !== 'visitors')
      .map(({ name, image }) => `${name} ${image}`)
      .sort()
      .join()
  return topologyKinds.find((kind) => outline(topologyOf(workerCount, kind)) === outline(topology))
}
