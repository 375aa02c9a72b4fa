// One image for each model in the catalog, for tests that must cover a new model without being changed.
import type { ImageBehavior } from '../behavior.ts'
import { imageModels } from '../images.ts'
import { knownImages } from '../known-images.ts'

export type ModelSample = {
  /** The last part of the repository, usable as a pod's name. */
  readonly name: string
  readonly image: string
  /** The entrypoint and the default arguments. */
  readonly command: readonly string[]
  readonly ports: readonly number[]
}

const tags: Readonly<Record<string, string>> = {
  shop: '2',
  pause: '3.10',
  busyboxplus: 'curl',
  'kubernetes-zookeeper': '1.0-3.4.10',
}

function sampleOf({ repositories: [repository = ''] }: ImageBehavior, index: number): ModelSample[] {
  const known = knownImages.find((one) => one.repository === repository)
  const last = (one: string): string => one.replace(/.*\//, '').replaceAll('_', '-')
  const name = last(repository)
  // Network plugins and Argo CD have no metadata here. They run as parts of their add-ons, which have their own tests.
  if (!known && name !== 'pause') return []
  const isFirst = !known || knownImages.find((one) => last(one.repository) === name) === known
  const tag = tags[name] ?? 'latest'
  return [
    {
      name: isFirst ? name : `${name}-${index}`,
      image: `${repository}:${tag}`,
      command: [...(known?.entrypoint ?? []), ...(known?.cmd ?? [])],
      ports: known?.ports?.map((port) => Number.parseInt(port, 10)) ?? [],
    },
  ]
}

export const modelSamples: readonly ModelSample[] = imageModels.flatMap(sampleOf)

/** What the images need in order to start. */
export const sampleEnv = '--env=POSTGRES_PASSWORD=pw --env=MYSQL_ROOT_PASSWORD=pw --env=ECHO_TEXT=hello'
