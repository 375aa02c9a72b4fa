// Matches the containers in a pod's spec with their instances in the runtime.
import type { Container, Pod } from '#workers/apis/core/types.ts'
import type { Container as RuntimeContainer } from '#workers/protocols/cri.ts'
import { findContainer } from '../find-container.ts'
import type { PodRuntime } from './pod-runtime.ts'

/** Every runtime container that belongs to a container of the spec, paired with that container. */
export function containerRuns(pod: Pod, { sandboxes }: PodRuntime): [Container, RuntimeContainer][] {
  const pairs: [Container, RuntimeContainer][] = []
  for (const { containers } of sandboxes)
    for (const run of containers) {
      const container = findContainer(pod, run.config.metadata.name)
      if (container) pairs.push([container, run])
    }
  return pairs
}
