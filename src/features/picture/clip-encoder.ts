/** Turns the successive contents of one canvas into a file. */
export type ClipEncoder = {
  readonly framesPerSecond: number
  readonly addFrame: () => Promise<void> | void
  readonly finish: () => Promise<Blob> | Blob
  /** Releases an encoder that will not be finished. */
  readonly cancel?: () => Promise<void>
}
