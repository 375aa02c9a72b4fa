import type { Program } from './host.ts'

/** A process that only exists until it is killed, such as a shim. It is never scheduled, so it costs no events. */
export const idleProgram: Program = (host) => host.signal().wait()
