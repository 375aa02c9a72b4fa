// An image as a manifest and blobs, for registries and archives. Like the OCI image specification.
// Unlike OCI: the layers of a public image are empty, and the configuration names the image whose model supplies their files.
import { at, isObject, listAt, parseJson, stringAt } from '../apimachinery/json-value.ts'
import type { BaseImage, HistoryEntry, ImageConfig, ImageLayer, StoredImage } from '../protocols/containerd.ts'
import { digestOf, unpackLayer } from './layer.ts'

const ociTypes = {
  manifest: 'application/vnd.oci.image.manifest.v1+json',
  config: 'application/vnd.oci.image.config.v1+json',
  layer: 'application/vnd.oci.image.layer.v1.tar',
}
const dockerTypes = {
  manifest: 'application/vnd.docker.distribution.manifest.v2+json',
  config: 'application/vnd.docker.container.image.v1+json',
  layer: 'application/vnd.docker.image.rootfs.diff.tar',
}

export function mediaTypesOf({ isDockerFormat }: StoredImage): typeof ociTypes {
  return isDockerFormat ? dockerTypes : ociTypes
}

export const scratchImage: StoredImage = {
  id: digestOf(''),
  repository: 'scratch',
  repoTags: [],
  repoDigests: [],
  sizeBytes: 0,
  config: { Env: ['PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'] },
  layers: [],
}

export function baseOf({ base, repository, repoTags, config }: StoredImage): BaseImage {
  return base ?? { repository, repoTags: repoTags.slice(0, 1), config }
}

/** An image that release 0.2.0 pulled has no list of layers. */
export function layersOf({ layers, id, sizeBytes }: StoredImage): readonly ImageLayer[] {
  return layers ?? [{ digest: digestOf(id), size: sizeBytes }]
}

export function configBlob(image: StoredImage): string {
  const { config, history } = image
  return JSON.stringify({
    architecture: 'amd64',
    os: 'linux',
    created: history?.at(-1)?.created,
    config,
    rootfs: { type: 'layers', diff_ids: layersOf(image).map(({ digest }) => digest) },
    history,
    wheelhouse: baseOf(image),
  })
}

export function manifestBlob(image: StoredImage): string {
  const types = mediaTypesOf(image)
  return JSON.stringify({
    schemaVersion: 2,
    mediaType: types.manifest,
    config: { mediaType: types.config, digest: image.id, size: configBlob(image).length },
    layers: layersOf(image).map(({ digest, size }) => ({
      mediaType: types.layer,
      digest,
      size,
    })),
  })
}

/** The untagged image that one step of a build, or a commit, makes of `parent`. */
export function deriveImage(
  parent: StoredImage,
  config: ImageConfig,
  step: HistoryEntry,
  layer?: ImageLayer,
): StoredImage {
  const image: StoredImage = {
    id: '',
    repository: parent.repository,
    repoTags: [],
    repoDigests: [],
    sizeBytes: parent.sizeBytes + (layer?.size ?? 0),
    config,
    base: baseOf(parent),
    layers: layer ? [...layersOf(parent), layer] : layersOf(parent),
    history: [...(parent.history ?? []), layer ? step : { ...step, empty_layer: true }],
    ...(parent.standIn && { standIn: parent.standIn }),
  }
  return { ...image, id: digestOf(configBlob(image)) }
}

export function isDigest(value: unknown): value is string {
  return typeof value === 'string' && /^sha256:[0-9a-f]{64}$/.test(value)
}

/** The untagged image with that configuration blob. Undefined unless it was made in the simulation and is intact. */
export function parseImage(id: unknown, blob: string, layers: readonly ImageLayer[]): StoredImage | undefined {
  const parsed = parseJson(blob)
  const [config, base, history] = [at(parsed, 'config'), at(parsed, 'wheelhouse'), listAt(parsed, 'history')]
  const [repository, repoTags, baseConfig] = [stringAt(base, 'repository'), at(base, 'repoTags'), at(base, 'config')]
  if (!isDigest(id) || !repository || !isTextList(repoTags) || !isConfig(config) || !isConfig(baseConfig))
    return undefined
  if (!layers.every(isIntact) || !history.every(isHistoryEntry)) return undefined
  // An archive of release 0.2.0 has no layers, and states the size.
  const statedSize = at(base, 'sizeBytes')
  return {
    id,
    repository,
    repoTags: [],
    repoDigests: [],
    sizeBytes: isSize(statedSize) ? statedSize : layers.reduce((sum, { size }) => sum + size, 0),
    config,
    base: { repository, repoTags, config: baseConfig },
    ...(!isSize(statedSize) && { layers }),
    ...(history.length > 0 && { history }),
  }
}

function isIntact({ digest, size, archive }: ImageLayer): boolean {
  return (
    isDigest(digest) &&
    isSize(size) &&
    (!archive || (digestOf(archive) === digest && unpackLayer(archive) !== undefined))
  )
}

function isSize(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

function isHistoryEntry(value: unknown): value is HistoryEntry {
  return isTextList([at(value, 'created'), at(value, 'created_by'), at(value, 'comment') ?? ''])
}

export function isTextList(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((one) => typeof one === 'string')
}

function isConfig(value: unknown): value is ImageConfig {
  if (!isObject(value)) return false
  const {
    Entrypoint = [],
    Cmd = [],
    Env = [],
    Shell = [],
    WorkingDir = '',
    User = '',
    StopSignal = '',
    Labels = {},
  } = value
  return (
    isObject(Labels) &&
    [Entrypoint, Cmd, Env, Shell, [WorkingDir, User, StopSignal], Object.values(Labels)].every(isTextList)
  )
}
