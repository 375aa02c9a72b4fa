import type { TraceRecord } from '../../simulation/trace.ts'

/** Tells of a violation. */
export type Report = (text: string) => void

/** Sees every record once, in order; costs the same however big the cluster is. */
export type Checker = (record: TraceRecord) => void
