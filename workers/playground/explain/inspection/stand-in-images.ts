import { parseImageReference } from '#workers/apimachinery/image-reference.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import type { Simulation } from '#workers/simulation/simulation.ts'
import { storedImages } from '../../stored-images.ts'

/** The images of a pod, as it names them, that its node has pulled as stand-ins. */
export function standInImages({ spec }: Pod, simulation: Simulation): string[] {
  const node = simulation.machine(spec.nodeName ?? '')
  const standIns = node ? storedImages(node).filter(({ standIn, base }) => standIn === 'image' && !base) : []
  const images = new Set([...(spec.initContainers ?? []), ...spec.containers].map(({ image = '' }) => image))
  return [...images].filter((image) =>
    standIns.some(({ repository }) => repository === parseImageReference(image)?.repository),
  )
}
