// Pulls images: resolves the name to a digest, fetches manifest, configuration and layers (three at a time, as
// containerd does), and unpacks them. Errors read as containerd 2's.

import { formatImageReference, parseImageReference } from '#workers/apimachinery/image-reference.ts'
import { parseJson } from '#workers/apimachinery/json-value.ts'
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import type { ImageConfig, ImageLayer, RegistryOptions, StoredImage } from '#workers/protocols/containerd.ts'
import type { HttpResponse } from '#workers/protocols/http.ts'
import { tagHeader } from '#workers/protocols/registry.ts'
import type { Host } from '#workers/simulation/host.ts'
import { NetworkError } from '#workers/simulation/network-error.ts'
import { isPrivateRegistry } from '#workers/well-known/private-registry.ts'
import { publicRegistry, type Registry } from '../registry/registry.ts'

/** A gRPC error with containerd's text. */
export class PullError extends Error {
  readonly code: string
  constructor(code: string, message: string) {
    super(message)
    this.code = code
  }
}

type Layer = { readonly digest: string; readonly size: number }
type Manifest = { readonly config: Layer; readonly layers: readonly Layer[] }
/** `path` is that of the repository, with a final slash. */
type Source = {
  readonly registry: Registry
  readonly path: string
  readonly name: string
  readonly headers: Readonly<Record<string, string>>
}

const concurrentDownloads = 3
const unpackBytesPerMs = 120_000
/** The registry's approximate throughput per connection; used only to estimate when a pull ends. */
const expectedBytesPerMs = 24_000

/**
 * Pulls `image`; `onPlan` receives the estimated duration once the sizes are known. If `stored` finds the resolved digest on
 * disk, it is not fetched again.
 */
export async function pullImage(
  host: Host,
  image: string,
  stored: (nameWithDigest: string) => StoredImage | undefined,
  onPlan: (durationMs: number) => void,
  options: RegistryOptions,
): Promise<StoredImage> {
  const reference = parseImageReference(image)
  if (!reference)
    throw new PullError('InvalidArgument', `failed to parse image name "${image}": invalid reference format`)
  const { repository, tag, domain } = reference
  const path = `/v2${repository.slice(domain.length)}/`
  const wanted = `manifests/${reference.digest || tag}`
  const registry = isPrivateRegistry(domain, host.fs.tryRead('/etc/hosts'))
    ? await (await host.load(() => import('../registry/connect.ts'))).connectForPull(
        host,
        domain,
        path + wanted,
        options,
      )
    : publicRegistry(host, domain)
  const headers = reference.digest && tag ? { [tagHeader]: tag } : {}
  const source = { registry, path, name: formatImageReference(reference), headers }
  const resolved = await resolve(source, wanted)
  const digest = reference.digest || resolved
  const names = { repoTags: tag === '' ? [] : [`${repository}:${tag}`], repoDigests: [`${repository}@${digest}`] }
  const known = stored(`${repository}@${digest}`)
  if (known) return { ...known, ...names }
  const damaged = () => failure(source, notSupported('an image that is damaged or was made elsewhere'))
  const manifest = parseManifest(await fetchPart(source, `manifests/${digest}`))
  if (!manifest) throw damaged()
  onPlan(estimateMs(manifest.layers))
  const id = manifest.config.digest
  const blob = await fetchPart(source, `blobs/${id}`)
  const layers = await fetchLayers(host, source, manifest.layers)
  const sizeBytes = layers.reduce((sum, layer) => sum + layer.size, manifest.config.size)
  await host.clock.sleep((sizeBytes / unpackBytesPerMs) * host.random.between(0.9, 1.2))
  const { config, wheelhouse } = Object(parseJson(blob)) as { config?: ImageConfig; wheelhouse?: unknown }
  const pulled: StoredImage | undefined =
    config && !wheelhouse && !registry.isPrivate
      ? { id, repository, ...names, sizeBytes, layers, config }
      : (await host.load(() => import('#workers/oci/image-format.ts'))).parseImage(id, blob, layers)
  if (!pulled) throw damaged()
  return { ...pulled, ...names, ...userOf(pulled.config) }
}

export function userOf({ User: user = '' }: ImageConfig): Pick<StoredImage, 'uid' | 'username'> {
  return /^\d+(:|$)/.test(user) ? { uid: Number.parseInt(user, 10) } : user === '' ? {} : { username: user }
}

function parseManifest(text: string): Manifest | undefined {
  const manifest = parseJson(text) as Manifest | undefined
  return Array.isArray(manifest?.layers) && [manifest.config, ...manifest.layers].every((one) => one?.size >= 0)
    ? manifest
    : undefined
}

function failure({ name }: Source, reason: string, code = 'Unknown'): PullError {
  return new PullError(code, `failed to pull and unpack image "${name}": ${reason}`)
}

async function resolve(source: Source, part: string): Promise<string> {
  const { name, registry, path } = source
  const { status, headers } = await request(source, 'HEAD', part)
  const digest = headers['docker-content-digest']
  if (status === 200 && digest) return digest
  const reason =
    status === 404
      ? `${name}: not found`
      : status === 401 && !registry.hasCredentials
        ? `pull access denied, repository does not exist or may require authorization: ${registry.isPrivate ? 'authorization failed: no basic auth credentials' : 'server message: insufficient_scope: authorization failed'}`
        : `unexpected status from HEAD request to ${registry.origin}${path}${part}: ${status}${status === 401 ? ' Unauthorized' : ''}`
  throw failure(source, `failed to resolve reference "${name}": ${reason}`, status === 404 ? 'NotFound' : 'Unknown')
}

async function fetchPart(source: Source, part: string): Promise<string> {
  const response = await request(source, 'GET', part)
  if (response.status === 200) return response.body
  throw failure(
    source,
    `failed to copy: httpReadSeeker: failed open: unexpected status from GET request to ${source.registry.origin}${source.path}${part}: ${response.status}`,
  )
}

/** Fetches layers concurrently, and resolves when all have arrived. */
async function fetchLayers(host: Host, source: Source, descriptors: readonly Layer[]): Promise<ImageLayer[]> {
  const layers = descriptors.map(({ digest, size }) => ({ digest, size }))
  const waiting = [...layers]
  const done = host.signal()
  let running = Math.min(concurrentDownloads, waiting.length)
  let firstError: unknown
  const download = async () => {
    for (let layer = waiting.shift(); layer && firstError === undefined; layer = waiting.shift()) {
      try {
        const archive = await fetchPart(source, `blobs/${layer.digest}`)
        if (archive) Object.assign(layer, { archive })
      } catch (error) {
        firstError = error
      }
    }
    running -= 1
    if (running === 0) done.notify()
  }
  if (running === 0) return layers
  for (let i = running; i > 0; i--) host.spawn(download)
  await done.wait()
  if (firstError !== undefined) throw firstError
  return layers
}

async function request(source: Source, method: 'GET' | 'HEAD', part: string): Promise<HttpResponse> {
  const { registry, path, name } = source
  try {
    return await registry.request(method, path + part, source.headers)
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error
    const what =
      method === 'HEAD'
        ? `failed to resolve reference "${name}": failed to do request: Head`
        : 'failed to copy: httpReadSeeker: failed open: failed to do request: Get'
    throw failure(source, `${what} "${registry.origin}${path}${part}": ${error.message}`)
  }
}

function estimateMs(layers: readonly Layer[]): number {
  const total = layers.reduce((sum, layer) => sum + layer.size, 0)
  const largest = layers.reduce((most, layer) => Math.max(most, layer.size), 0)
  const downloadMs = Math.max(largest, total / concurrentDownloads) / expectedBytesPerMs
  return downloadMs + total / unpackBytesPerMs
}
