/** A valid setting that a component or container skipped, because the simulation lacks it. */
export type NoEffect = {
  /** `pod default/web` or `worker-1/kubelet`. */
  readonly subject: string
  /** Such as `Field podPidsLimit`. */
  readonly feature: string
  /** Set if `feature` is a user's program that a checkpoint reset, or that was stopped after a stall. */
  readonly interruption?: 'reset' | 'stopped'
}
