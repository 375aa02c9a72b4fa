import { versionLabel } from '../protocols/registry.ts'
import type { ContainerContext } from './behavior.ts'

/** The version that the image's tag stood for. `fallback` is for images that have none, as in saved runs of release 0.2.0. */
export function imageVersion({ imageLabels }: Pick<ContainerContext, 'imageLabels'>, fallback: string): string {
  return imageLabels[versionLabel] ?? fallback
}

/** Compares the major and minor numbers. A version without a minor number stands for the last release of its line. */
export function isBefore(version: string, major: number, minor = 0): boolean {
  const [ownMajor = major, ownMinor = minor] = version.split('.').map((part) => Number.parseInt(part, 10))
  return ownMajor < major || (ownMajor === major && ownMinor < minor)
}
