// What a report rests on: which workloads ran, and how much is known about their images.

import { parseImageReference } from '../../apimachinery/image-reference.ts'
import { at } from '../../apimachinery/json-value.ts'
import { isPodReady } from '../../apis/core/pod/conditions.ts'
import type { ObjectKey } from '../../contract/problems.ts'
import type { Coverage } from '../../contract/report.ts'
import type { StoredImage } from '../../protocols/containerd.ts'
import { registeredImagePath } from '../../protocols/registry.ts'
import type { Machine } from '../../simulation/machine.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import { type App, containersOf } from '../problems/apps.ts'
import { keyFor } from '../problems/finding.ts'
import { conditionOf } from '../problems/survey.ts'
import { storedImages } from '../stored-images.ts'

export function workloadCoverage(apps: readonly App[]): Coverage['workloads'] {
  const workloads: Record<keyof Coverage['workloads'], ObjectKey[]> = { ready: [], notReady: [], idle: [] }
  for (const app of apps) workloads[stateOf(app)].push(keyFor(app.object))
  return workloads
}

function stateOf({ object, pods, desired, children }: App): keyof Coverage['workloads'] {
  if (object.kind === 'Job' || object.kind === 'CronJob') {
    const jobs = object.kind === 'Job' ? [object] : children
    if (jobs.some((job) => conditionOf(job, 'Complete')?.status === 'True')) return 'ready'
    return jobs.length === 0 || at(object, 'spec', 'suspend') ? 'idle' : 'notReady'
  }
  if (desired === 0) return 'idle'
  return at(object, 'status', 'phase') === 'Succeeded' || pods.filter(isPodReady).length >= desired
    ? 'ready'
    : 'notReady'
}

/** The files in which the registry would keep a description of the image: for its tag, and for all tags. */
export function descriptionPaths(image: string): string[] {
  const { repository = '', tag = '' } = parseImageReference(image) ?? {}
  return [tag, ''].map((one) => registeredImagePath(repository, one))
}

/** Whether an image has run follows the time shown. What kind it is comes from the disks as they are now. */
export function imageCoverage(apps: readonly App[], simulation: Simulation): Coverage['images'] {
  const nodesByImage = new Map<string, string | undefined>()
  for (const { spec, pods } of apps)
    for (const {
      container: { name, image = '' },
      isInit,
    } of containersOf(spec)) {
      const pod = pods.find(
        (one) =>
          one.spec[isInit ? 'initContainers' : 'containers']?.some((container) => container.image === image) &&
          one.status?.[isInit ? 'initContainerStatuses' : 'containerStatuses']?.some(
            (status) => status.name === name && status.containerID,
          ),
      )
      nodesByImage.set(image, nodesByImage.get(image) ?? pod?.spec.nodeName)
    }
  const stored = new Map<string, readonly StoredImage[]>()
  const kindOf = (image: string, node = ''): keyof Coverage['images'] => {
    if (node === '') return 'notRun'
    if (descriptionPaths(image).some((path) => simulation.machine('registry')?.disk.has(path))) return 'described'
    const machine = simulation.machine(node)
    if (machine && !stored.has(node)) stored.set(node, storedImages(machine))
    const repository = parseImageReference(image)?.repository
    const pulled = stored.get(node)?.find((one) => one.repository === repository)
    return pulled && pulled.standIn !== 'image' && !runsStandIn(machine, pulled) ? 'modeled' : 'guessed'
  }
  const images: Record<keyof Coverage['images'], string[]> = { modeled: [], described: [], guessed: [], notRun: [] }
  for (const [image, node] of nodesByImage) images[kindOf(image, node)].push(image)
  return images
}

/** A language's image has a model, but a stand-in takes the place of a program that cannot run. */
function runsStandIn(machine: Machine | undefined, { repoTags }: StoredImage): boolean {
  return [...(machine?.processes ?? [])].some(({ container }) => {
    const { standIn, image = '' } = (container ?? {}) as { standIn?: object; image?: string }
    return standIn !== undefined && repoTags.includes(image)
  })
}
