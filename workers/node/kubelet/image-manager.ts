// Ensures that a container's image is present, according to its pull policy. Pulls are serialized by default, with backoff after
// failures. Like pkg/kubelet/images/image_manager.go.

import { goDuration } from '../../apimachinery/go-duration.ts'
import { parseImageReference } from '../../apimachinery/image-reference.ts'
import type { Container, Pod } from '../../apis/core/types.ts'
import type { Image, PodSandboxConfig } from '../../protocols/cri.ts'
import { outdatedImagePath } from '../../protocols/registry.ts'
import type { Host, Signal } from '../../simulation/host.ts'
import { waitBehind } from '../../simulation/keep-cause.ts'
import { type CriClient, CriError } from './cri-client.ts'
import { ItemBackOff } from './item-back-off.ts'
import type { PodEvents } from './pod/pod-events.ts'
import type { WaitingReason } from './status/container-status.ts'
import type { WatchedObjects } from './watched-objects.ts'

/** The image's name on the machine, or why there is none. */
export type ImageOutcome =
  { readonly image: string; readonly standIn: Image['standIn'] } | { readonly failure: WaitingReason }

const pullRecords = '/var/lib/kubelet/image_manager/pulled/'
const initialBackOffMs = 10_000
const maxBackOffMs = 300_000

export class ImageManager {
  readonly #host: Host
  readonly #cri: CriClient
  readonly #events: PodEvents
  readonly #serialize: boolean
  readonly #onPulled: () => void
  readonly #backOff = new ItemBackOff(initialBackOffMs, maxBackOffMs)
  readonly #lastErrors = new Map<string, string>()
  readonly #queue: Signal[] = []
  #pulling = false

  constructor(host: Host, cri: CriClient, events: PodEvents, serialize: boolean, onPulled: () => void) {
    this.#host = host
    this.#cri = cri
    this.#events = events
    this.#serialize = serialize
    this.#onPulled = onPulled
  }

  async ensureImage(
    pod: Pod,
    container: Container,
    sandbox: PodSandboxConfig,
    objects: WatchedObjects,
  ): Promise<ImageOutcome> {
    const image = container.image ?? ''
    const reference = parseImageReference(image)
    if (!reference) return this.#invalidName(pod, container, image)
    const { credentials, missing } = pod.spec.imagePullSecrets?.length
      ? await (await this.#host.load(() => import('./pull-secrets.ts'))).pullCredentials(
          objects,
          pod,
          reference.repository,
        )
      : { credentials: [], missing: [] }
    const policy = container.imagePullPolicy ?? (/:latest$|^[^:]*$/.test(image) ? 'Always' : 'IfNotPresent')
    if (policy !== 'Always') {
      const present = await this.#find(image)
      if (typeof present === 'string') return this.#inspectFailed(pod, container, image, present)
      // Unlike Kubernetes: a copy from before the image's description changed is pulled again.
      const isOutdated = present && policy !== 'Never' && this.#host.disk.has(outdatedImagePath(present.id))
      if (present && !isOutdated && (this.#pulledWith(present)?.some((one) => credentials.includes(one)) ?? true)) {
        this.#events.normal(
          pod,
          container.name,
          'Pulled',
          `Container image "${image}" already present on machine and can be accessed by the pod`,
        )
        return { image, standIn: present.standIn }
      }
    }
    if (policy === 'Never') {
      const message = `Container image "${image}" is not present with pull policy of Never`
      this.#events.warning(pod, container.name, 'ErrImageNeverPull', message)
      return { failure: { reason: 'ErrImageNeverPull', message } }
    }
    const outcome = await this.#pull(pod, container, image, sandbox, credentials)
    if (missing.length > 0 && 'failure' in outcome && outcome.failure.reason === 'ErrImagePull') {
      const text = `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`
      this.#events.warning(pod, '', 'FailedToRetrieveImagePullSecret', text)
    }
    return outcome
  }

  /** Clears the backoff state of a deleted pod. */
  forget(uid: string): void {
    this.#backOff.forget(`${uid}_`)
    for (const key of this.#lastErrors.keys()) if (key.startsWith(`${uid}_`)) this.#lastErrors.delete(key)
  }

  async #pull(
    pod: Pod,
    container: Container,
    image: string,
    sandbox: PodSandboxConfig,
    credentials: readonly string[],
  ): Promise<ImageOutcome> {
    const { clock, disk } = this.#host
    const key = `${pod.metadata.uid}_${image}`
    if (this.#backOff.isInBackOff(key, clock.nowMs())) {
      const text = `Back-off pulling image "${image}"`
      this.#events.normal(pod, container.name, 'BackOff', text)
      const last = this.#lastErrors.get(key)
      const message = last === undefined ? text : `${text}: ErrImagePull: ${last}`
      return { failure: { reason: 'ImagePullBackOff', message } }
    }
    this.#events.normal(pod, container.name, 'Pulling', `Pulling image "${image}"`)
    const askedMs = clock.nowMs()
    await this.#takeTurn()
    const startedMs = clock.nowMs()
    try {
      await this.#cri.call<'PullImage'>({
        type: 'PullImage',
        image,
        sandbox,
        container: container.name,
        ...(credentials.length > 0 && { credentials }),
      })
    } catch (error) {
      if (!(error instanceof CriError)) throw error
      this.#events.warning(pod, container.name, 'Failed', `Failed to pull image "${image}": ${error.message}`)
      this.#backOff.next(key, clock.nowMs(), clock.nowMs())
      this.#lastErrors.set(key, error.message)
      return { failure: { reason: 'ErrImagePull', message: error.message } }
    } finally {
      this.#giveTurn()
    }
    const endedMs = clock.nowMs()
    const found = await this.#find(image)
    const { sizeBytes: size = 0, standIn } = typeof found === 'object' ? found : {}
    if (typeof found === 'object') {
      disk.remove(outdatedImagePath(found.id))
      if (credentials.length === 0) disk.remove(pullRecords + found.id)
      else disk.write(pullRecords + found.id, [...new Set([...(this.#pulledWith(found) ?? []), ...credentials])])
    }
    this.#events.normal(
      pod,
      container.name,
      'Pulled',
      `Successfully pulled image "${image}" in ${goDuration(Math.round(endedMs - startedMs))} (${goDuration(Math.round(endedMs - askedMs))} including waiting). Image size: ${size} bytes.`,
    )
    this.#backOff.forget(key)
    this.#onPulled()
    return { image, standIn }
  }

  /** Like KubeletEnsureSecretPulledImages: a pod without one of these credentials has to pull the image itself. */
  #pulledWith({ id }: Image): readonly string[] | undefined {
    const record = this.#host.disk.read(pullRecords + id)
    return Array.isArray(record) ? record : undefined
  }

  async #takeTurn(): Promise<void> {
    if (!this.#serialize) return
    if (!this.#pulling) {
      this.#pulling = true
      return
    }
    const turn = this.#host.signal()
    this.#queue.push(turn)
    await waitBehind(this.#host, turn.wait())
  }

  #giveTurn(): void {
    if (!this.#serialize) return
    const next = this.#queue.shift()
    if (next) next.notify()
    else this.#pulling = false
  }

  /** A string is the runtime's error. */
  async #find(image: string): Promise<Image | undefined | string> {
    try {
      return (await this.#cri.call<'ImageStatus'>({ type: 'ImageStatus', image })).image
    } catch (error) {
      if (error instanceof CriError) return error.message
      throw error
    }
  }

  #invalidName(pod: Pod, container: Container, image: string): ImageOutcome {
    const problem =
      /[A-Z]/.test(image.split(/[:@]/)[0] ?? '') && !/\s/.test(image)
        ? `couldn't parse image name "${image}": invalid reference format: repository name (${image.split(/[:@]/)[0]}) must be lowercase`
        : `couldn't parse image name "${image}": invalid reference format`
    const message = `Failed to apply default image tag "${image}": ${problem}`
    this.#events.warning(pod, container.name, 'InspectFailed', message)
    return { failure: { reason: 'InvalidImageName', message } }
  }

  #inspectFailed(pod: Pod, container: Container, image: string, error: string): ImageOutcome {
    const message = `Failed to inspect image "${image}": ${error}`
    this.#events.warning(pod, container.name, 'InspectFailed', message)
    return { failure: { reason: 'ImageInspectError', message } }
  }
}
