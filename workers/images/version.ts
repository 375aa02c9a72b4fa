import { versionLabel } from '../protocols/registry.ts'
import type { ContainerContext } from './behavior.ts'

/** The version that the image's tag stood for. `fallback` is for images that have none, as in saved runs of release 0.2.0. */
export function imageVersion({ imageLabels }: ContainerContext, fallback: string): string {
  return imageLabels[versionLabel] ?? fallback
}
