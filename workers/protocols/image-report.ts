// The trace state in which container runtimes and the public registries list their images, for the image view.

export const imagesTopic = 'images'
/** The store of the images that were pushed to the simulated internet. No containerd namespace can have this name. */
export const pushedStore = '(pushed)'

export type ReportedImage = {
  /** The digest of its configuration. */
  readonly id: string
  readonly repoTags: readonly string[]
  readonly repoDigests: readonly string[]
}

export type ImageReport = {
  readonly machine: string
  /** A containerd namespace, or {@link pushedStore}. */
  readonly store: string
  /** Oldest first. */
  readonly images: readonly ReportedImage[]
}
