/** Why a volume cannot be set up; the text follows `MountVolume.SetUp failed for volume "x" : `. */
export class MountError extends Error {
  /** Replaces that prefix for a failure in another phase. */
  readonly operation?: string
}

/** The volume is not attached to the node yet. The attach-detach controller reports why. */
export class NotAttachedError extends MountError {}
