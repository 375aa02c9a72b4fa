// The one way to report that the simulation lacks something: a program says "X is not supported in this simulation", and the
// trace gets one `unsupported` decision. Lessons read that record, so redirecting the message does not hide it.
import type { HostTrace } from './host.ts'

/** The detail of an `unsupported` decision. */
export type Unsupported = {
  /** What was needed, such as `python3`. */
  readonly feature: string
  readonly message: string
  /** Reported by a container or a service, and not by a command that someone ran. */
  readonly isBackground: boolean
}

/** Lines that start with `+` come from `set -x`. The optional prefixes are a shell's position and an error label. */
const wording =
  /^(?!\+)(?:\S+: (?:-c: )?(?:line )?\d+: |-?(?:ba)?sh: )?(?:(?:error|warning|[EN]):? )?(.+?),? (?:or )?(?:is|are) not supported in this simulation.*/im

/** Records an error message if it has the wording. Standard error and Events pass through here. */
export function recordIfUnsupported(source: { readonly trace: HostTrace }, text: string): void {
  const [message, feature] = (text.includes('not supported in this simulation') && wording.exec(text)) || []
  if (message && feature) source.trace.unsupported(feature, message)
}
