import { parseImageReference } from '#workers/apimachinery/image-reference.ts'
import type { StoredImage } from '#workers/protocols/containerd.ts'
import { Random } from '#workers/simulation/random.ts'

/** Unlike containerd: an official pause image is built in, so that no pod waits for it. Any other has to be pulled. */
export function isBuiltInPause(name: string): boolean {
  return /^(registry\.k8s\.io|k8s\.gcr\.io)\/pause:3\.\d+(\.\d)?$/.test(name)
}

/** With the digests that the registry has for it. */
export function builtInPause(name: string): StoredImage {
  const random = new Random(0, name)
  const repository = parseImageReference(name)?.repository ?? name
  const repoDigests = [`${repository}@sha256:${random.hex(64)}`]
  const config = { Entrypoint: ['/pause'] }
  return { id: `sha256:${random.hex(64)}`, repository, repoTags: [name], repoDigests, sizeBytes: 327_000, config }
}
