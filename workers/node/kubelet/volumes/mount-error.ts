/** Why a volume cannot be set up; the text follows `MountVolume.SetUp failed for volume "x" : `. */
export class MountError extends Error {}

/** The volume is not attached to the node yet. The attach-detach controller reports why. */
export class NotAttachedError extends MountError {}
