// Finds the workloads whose running pods a new image description does not affect until they restart.
import { parseImageReference } from '../apimachinery/image-reference.ts'
import type { ObjectKey } from '../contract/problems.ts'
import { findDescriptions } from '../os/net/image-descriptions.ts'
import { registeredImagePath, registeredPathOf } from '../protocols/registry.ts'
import type { Simulation } from '../simulation/simulation.ts'
import { readImageDescription } from '../well-known/image-description.ts'
import { Application } from './rehearsal/application.ts'

export function describedWorkloads(text: string, simulation: Simulation): readonly ObjectKey[] {
  const { documents } = findDescriptions([['manifest.yaml', text]])
  const paths = documents.flatMap(([, { value }]) =>
    readImageDescription(value).images.map(({ name }) => registeredPathOf(name)),
  )
  const isDescribed = (image = ''): boolean => {
    const { repository = '', tag = '' } = parseImageReference(image) ?? {}
    return [tag, ''].some((one) => paths.includes(registeredImagePath(repository, one)))
  }
  const application = new Application(simulation, '*')
  const pods = application.podsByWorkload()
  return application
    .workloads()
    .filter(({ kind = '' }) => !kind.startsWith('Replica'))
    .filter(({ metadata }) =>
      pods
        .get(metadata.uid)
        ?.some(
          ({ spec, status }) => status?.phase === 'Running' && spec.containers.some(({ image }) => isDescribed(image)),
        ),
    )
    .map(({ kind = '', metadata: { namespace = '', name } }) => ({ kind, namespace, name }))
}
