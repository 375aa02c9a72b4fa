// Registry metadata for an image: its digests, configuration and layers, with roughly realistic sizes.

import { parseRelease } from '../../apimachinery/release-history.ts'
import type { KnownImage } from '../../images/known-image.ts'
import type { ImageConfig } from '../../protocols/containerd.ts'
import { knownVersionLabel, versionLabel } from '../../protocols/registry.ts'
import { Random } from '../../simulation/random.ts'
import { hasTag, versionOf } from './tags.ts'

export type RegistryImage = {
  readonly digest: string
  readonly configDigest: string
  readonly config: ImageConfig
  readonly layers: readonly { readonly digest: string; readonly size: number }[]
}

/** Later releases of Kubernetes have this one's layer sizes, so that a new version does not change the timing of every seed. */
const sizedMinor = 36

/** The image metadata for a tag or digest. */
export function describeTag(image: KnownImage, tag: string): RegistryImage | 'not-found' {
  if (!hasTag(image, tag)) return 'not-found'
  const own = describe(image, tag)
  const { minor = 0, patch = 0 } = parseRelease(tag) ?? {}
  if (minor <= sizedMinor || !image.repository.startsWith('registry.k8s.io/')) return own
  const { layers } = describe(image, `v1.${sizedMinor}.${patch}`)
  return { ...own, layers: own.layers.map((layer, i) => ({ ...layer, size: layers[i]?.size ?? 0 })) }
}

function describe(image: KnownImage, tag: string): RegistryImage {
  const random = new Random(0, `${image.repository}:${tag}${image.labels ? JSON.stringify(image.labels) : ''}`)
  const word = Object.keys(image.smaller ?? {}).find((one) => tag.includes(one))
  const megabytes = (word === undefined ? undefined : image.smaller?.[word]) ?? image.megabytes
  const { entrypoint, cmd, ports, user, versionVariable, knownVersion } = image
  const version = versionOf(image, tag) ?? image.version
  const env = [...(image.env ?? []), ...(version && versionVariable ? [`${versionVariable}=${version}`] : [])]
  const labels = {
    ...image.labels,
    ...(version && { [versionLabel]: version }),
    ...(knownVersion !== undefined && { [knownVersionLabel]: knownVersion }),
  }
  return {
    digest: digestFrom(random),
    configDigest: digestFrom(random),
    config: {
      ...(entrypoint ? { Entrypoint: entrypoint } : {}),
      ...(cmd ? { Cmd: cmd } : {}),
      Env: ['PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', ...env],
      ...(image.workingDir && { WorkingDir: image.workingDir }),
      ...(Object.keys(labels).length > 0 && { Labels: labels }),
      ...(user ? { User: user } : {}),
      ...(image.volumes && { Volumes: Object.fromEntries(image.volumes.map((path) => [path, {}])) }),
      ...(ports ? { ExposedPorts: Object.fromEntries(ports.map((port) => [port, {}])) } : {}),
    },
    layers: splitIntoLayers(Math.round(megabytes * 1e6), image.layers, random),
  }
}

/** The first layers are the big ones: the base system, then the program, then its configuration. */
function splitIntoLayers(bytes: number, count: number, random: Random): RegistryImage['layers'] {
  const layers: { digest: string; size: number }[] = []
  let left = bytes
  for (let i = 0; i < count; i++) {
    const size = i === count - 1 ? left : Math.min(left, Math.round(left * random.between(0.45, 0.7)))
    layers.push({ digest: digestFrom(random), size })
    left -= size
  }
  return layers
}

function digestFrom(random: Random): string {
  return `sha256:${random.hex(64)}`
}
