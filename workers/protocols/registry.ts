// Images that a user registered. Each is a file of image labels on the registry's machine, so that checkpoints keep it.
import { parseImageReference } from '../apimachinery/image-reference.ts'

/** Makes an image run as a stand-in, even if its repository has a model. */
export const registeredLabel = 'wheelhouse/registered'

/** An empty tag stands for all tags. */
export function registeredImagePath(repository: string, tag: string): string {
  return `/var/lib/registry/${repository}:${tag}`
}

/** For a name such as `shop/api` or `shop/api:2.0`. Undefined if it is invalid. */
export function registeredPathOf(name: string): string | undefined {
  const reference = parseImageReference(name)
  return reference && registeredImagePath(reference.repository, /:[^/]+$/.test(name) ? reference.tag : '')
}

/** The URL path at which the registry accepts the images of an ImageDescription. */
export const descriptionsPath = '/image-descriptions'

/** A file on the registry's machine with the name of the image whose description changed last. */
export const describedPath = '/var/lib/registry/described'

/** A file on a node that makes its kubelet pull the image again. */
export function outdatedImagePath(id: string): string {
  return `/var/lib/kubelet/image_manager/outdated/${id}`
}

/** The version of an image's program, which follows the tag that it was pulled by. */
export const versionLabel = 'org.opencontainers.image.version'

/** The part of that version which is certain. Images that 1.0.0 or an earlier release pulled do not have this label. */
export const knownVersionLabel = 'wheelhouse/known-version'

/** A request header with the tag beside a digest. Unlike a real registry, this one cannot tell a version from the digest. */
export const tagHeader = 'x-simulation-tag'

/** A request header: respond only with a registered image. */
export const registeredOnlyHeader = 'x-simulation-registered-only'

/** A request header: this tag was built on a machine, so it has no stand-in. */
export const builtLocallyHeader = 'x-simulation-built-locally'

/** A label of the container that runs a step of a build, where no stand-in may pretend to succeed. */
export const buildStepLabel = 'wheelhouse/build-step'

/** On an image whose build skipped something that the simulation lacks. Files and programs of the real image may be missing. */
export const standInLayerLabel = 'wheelhouse/stand-in-layer'

export function hasStandInLayer(labels: Readonly<Record<string, string>> | undefined): boolean {
  return labels?.[standInLayerLabel] !== undefined
}

export const standInProgram = 'stand-in'

/** The accounts of a stand-in's image are unknown. A name that a Dockerfile uses gets the conventional non-root ID. */
export const unknownAccountId = 65_532

/** The URL path at which the registry accepts a file with a ClusterDescription. The body is its name, a newline and its text. */
export const clusterDescriptionPath = '/cluster-description'
