export type ContainerSummary = {
  readonly name: string
  readonly image: string
  readonly role: 'init' | 'sidecar' | 'main'
  /** `crashed` lasts until its next start. */
  readonly phase: 'waiting' | 'running' | 'completed' | 'crashed'
  readonly isReady: boolean
  /** The API's reason why it does not run, or ''. */
  readonly status: string
}
