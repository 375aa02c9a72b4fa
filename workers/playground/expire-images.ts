// A node keeps an image until it pulls again, which would hide a new description from pods with `IfNotPresent`. So when a
// description changes, the nodes' copies are marked as outdated, and their kubelets pull for the next container.
import { parseImageReference } from '../apimachinery/image-reference.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { StoredImage } from '../protocols/containerd.ts'
import { describedPath, outdatedImagePath } from '../protocols/registry.ts'
import { canonicalRepository } from '../well-known/image-aliases.ts'
import { storedImages } from './stored-images.ts'

/** Returns a function that stops watching. */
export function expireDescribedImages({ simulation }: Cluster): (() => void) | undefined {
  const registry = simulation.machine('registry')
  return registry?.disk.watch(describedPath, () => {
    const name = registry.disk.readText(describedPath) ?? ''
    const described = parseImageReference(name)
    if (!described) return
    const suffix = /:[^/]+$/.test(name) ? `:${described.tag}` : ''
    const isDescribed = ({ repository, repoTags }: StoredImage): boolean =>
      canonicalRepository(repository) === canonicalRepository(described.repository) &&
      (suffix === '' || repoTags.some((tag) => tag.endsWith(suffix)))
    for (const machine of simulation.machines)
      for (const { id } of storedImages(machine).filter(isDescribed)) machine.disk.install(outdatedImagePath(id), '')
  })
}
