// The event that a lesson's step is about.

export type MomentType = 'start' | 'exit' | 'event' | 'deleted' | 'leader' | 'blocked-eviction' | 'failed-request'

/** `subject` is a container's name, an Event's reason or a kind, and '' for a type that takes none. */
export type Moment = { readonly type: MomentType; readonly subject: string }

/** Both look after the first change that follows `inputCount` inputs. */
export type MomentApi = {
  /** The virtual time of its first occurrence. Undefined if it has not happened, or is older than the recorded history. */
  findMoment(moment: Moment, inputCount: number): Promise<number | undefined>
  /** Slows playback around the moment from now on, or else around `atMs`. It replaces the one before. */
  slowAround(moment: Moment | { readonly atMs: number } | undefined, inputCount: number): Promise<void>
}
