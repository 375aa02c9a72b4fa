// The state that a checkpoint holds.

import type { MachineState } from '../../cluster/checkpoint/machine-state.ts'
import type { Fault, TrafficFault } from '../../contract/fault.ts'
import type { RecordedInput } from '../../contract/recording.ts'
import type { TrafficTotals } from '../../contract/traffic.ts'
import type { LoggedEffect } from '../effects/effect-log.ts'
import type { SavedSeries } from '../series/series-store.ts'
import type { TranscriptEntry } from '../transcript.ts'

export type SavedFlow = {
  readonly fault: TrafficFault
  readonly totals: TrafficTotals
  /** When its shape began. */
  readonly sinceMs?: number
}

export type SavedShell = {
  readonly terminal: number
  /** Restores its directory, variables, aliases and functions. */
  readonly script: string
  /** What `history` lists. */
  readonly history: readonly string[]
  readonly transcript: readonly TranscriptEntry[]
}

export const currentRevision = 1

/** The decoded content of a checkpoint. */
export type SavedState = {
  /** Rises when the shape of the state changes. The engine reads only the current one, and `convertRun` migrates any other. */
  readonly revision: number
  readonly machines: readonly MachineState[]
  /** Partitions and slow links. Every other fault is part of a machine's state. */
  readonly linkFaults: readonly Fault[]
  /** One for each terminal tab. */
  readonly shells: readonly SavedShell[]
  readonly traffic?: readonly SavedFlow[]
  /** For charts. */
  readonly series?: readonly SavedSeries[]
  /** Only in a run with hidden scripts, because only checks read them. */
  readonly effects?: readonly LoggedEffect[]
}

/** The link faults that are active after `inputs`: the last one of each machine replaces those before it. */
export function activeLinkFaults(initial: readonly Fault[], inputs: readonly RecordedInput[]): readonly Fault[] {
  const active = new Map<string, Fault>()
  const note = (fault: Fault): void => {
    if (fault.type !== 'partition' && fault.type !== 'slow-link') return
    if (fault.type === 'partition' ? fault.cut : fault.extraMs > 0 || fault.loss > 0) active.set(fault.machine, fault)
    else active.delete(fault.machine)
  }
  initial.forEach(note)
  for (const input of inputs) if (input.type === 'chaos') note(input.fault)
  return [...active.values()]
}
