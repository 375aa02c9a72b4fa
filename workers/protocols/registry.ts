// Images that a user registered. Each is a file of image labels on the registry's machine, so that checkpoints keep it.

/** Makes an image run as a stand-in, even if its repository has a model. */
export const registeredLabel = 'wheelhouse/registered'

/** An empty tag stands for all tags. */
export function registeredImagePath(repository: string, tag: string): string {
  return `/var/lib/registry/${repository}:${tag}`
}

/** The version of an image's program, which follows the tag that it was pulled by. */
export const versionLabel = 'org.opencontainers.image.version'
