// The images of one namespace. They stay on the disk until they are removed.

import { formatImageReference, parseImageReference } from '#workers/apimachinery/image-reference.ts'
import type { StoredImage } from '#workers/protocols/containerd.ts'
import { type ImageReport, imagesTopic } from '#workers/protocols/image-report.ts'
import type { Host } from '#workers/simulation/host.ts'

export const namespacesDirectory = '/var/lib/containerd/namespaces/'

export class ImageStore {
  readonly #host: Host
  readonly #namespace: string
  readonly #recordDirectory: string
  /** One sparse file for each image, which takes its disk space. */
  readonly #contentDirectory: string
  readonly #byId = new Map<string, StoredImage>()
  /** IDs by `repository:tag` and by `repository@digest`. */
  readonly #ids = new Map<string, string>()

  constructor(host: Host, namespace: string) {
    // Saved runs have the images of Kubernetes at the top.
    const root = namespace === 'k8s.io' ? '/var/lib/containerd/' : `${namespacesDirectory}${namespace}/`
    this.#host = host
    this.#namespace = namespace
    this.#recordDirectory = `${root}images/`
    this.#contentDirectory = `${root}content/`
    for (const path of host.disk.list(this.#recordDirectory)) this.#remember(host.disk.read(path) as StoredImage)
    this.#report()
  }

  /** Finds an image by any of its names, or by its ID. */
  find(name: string): StoredImage | undefined {
    const direct = this.#byId.get(name) ?? this.#byId.get(this.#ids.get(name) ?? '')
    if (direct) return direct
    const reference = parseImageReference(name)
    if (!reference) return undefined
    const { repository, digest } = reference
    const key = digest === '' ? formatImageReference(reference) : `${repository}@${digest}`
    return this.#byId.get(this.#ids.get(key) ?? '')
  }

  list(): StoredImage[] {
    return [...this.#byId.values()]
  }

  /** Its tags move to it from other images. Throws an ErrnoError if the disk is full. */
  add(image: StoredImage): void {
    this.#host.disk.write(this.#contentDirectory, '')
    this.#host.fs.truncate(this.#contentDirectory + image.id, image.sizeBytes)
    for (const tag of image.repoTags) if (this.#ids.get(tag) !== image.id) this.untag(tag)
    const before = this.#byId.get(image.id)
    const merged = (key: 'repoTags' | 'repoDigests') => [...new Set([...(before?.[key] ?? []), ...image[key]])]
    this.#save(
      before
        ? { ...before, ...(image.history && image), repoTags: merged('repoTags'), repoDigests: merged('repoDigests') }
        : image,
    )
    this.#host.spawn(() => this.#host.disk.sync())
  }

  untag(tag: string): void {
    const image = this.#byId.get(this.#ids.get(tag) ?? '')
    this.#ids.delete(tag)
    if (image) this.#save({ ...image, repoTags: image.repoTags.filter((one) => one !== tag) })
  }

  remove(name: string): void {
    const image = this.find(name)
    if (!image) return
    this.#byId.delete(image.id)
    for (const known of [...image.repoTags, ...image.repoDigests]) this.#ids.delete(known)
    this.#host.disk.remove(this.#recordDirectory + image.id)
    this.#host.disk.remove(this.#contentDirectory + image.id)
    this.#report()
  }

  #save(image: StoredImage): void {
    this.#remember(image)
    this.#host.disk.write(this.#recordDirectory + image.id, image)
    this.#report()
  }

  #report(): void {
    const report: ImageReport = { machine: this.#host.machine.name, store: this.#namespace, images: this.list() }
    this.#host.trace.state(report, imagesTopic)
  }

  #remember(image: StoredImage): void {
    this.#byId.set(image.id, image)
    for (const known of [...image.repoTags, ...image.repoDigests]) this.#ids.set(known, image.id)
  }
}
