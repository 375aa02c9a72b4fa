// The causes of a trace record.

import type { Target } from './target.ts'
import type { TraceLine } from './views.ts'

/** Why something happened: a chain of records, each of which led to the next. */
export type Why = {
  /** How the chain begins. `forgotten`: with records that can no longer be looked at. */
  readonly origin: 'person' | 'fault' | 'cluster' | 'forgotten'
  /** From the beginning to the record that was asked about. */
  readonly steps: readonly CauseStep[]
  /** The same on a clock, with what else the beginning set off meanwhile. */
  readonly spans: readonly CauseSpan[]
  /** The line of the reader's file that asked for it. */
  readonly manifest?: { readonly file: string; readonly line: number }
}

export type CauseStep = TraceLine & {
  readonly fact: Fact
  /** What it is best looked at by: the message, the object, the program or the machine. */
  readonly target?: Target
  /** No message led here from the step before, but the absence of one: a dead machine says nothing. */
  readonly isSilence?: boolean
  /** Nothing led here from the step before but time: it was tried again. */
  readonly isAgain?: boolean
}

/** Something that took time: a program at work, or a message on its way. */
export type CauseSpan = {
  /** The record that it ends with, or that sent the message. */
  readonly record: number
  /** Id of the component at work; of a message, where it arrives. */
  readonly lane: string
  readonly from?: string
  readonly startMs: number
  readonly endMs: number
  readonly text: string
  /** Whether it is part of the chain: had it been shorter, the end would have come earlier. */
  readonly isCritical: boolean
}

/** What happened, for a sentence in the reader's language: `key` chooses it, `values` go into it. */
export type Fact = { readonly key: FactKey; readonly values: Readonly<Record<string, string | number>> }
export type FactKey =
  // A person's doing.
  | 'applied'
  | 'typed'
  | 'stdin'
  | 'interrupted'
  | 'file-put'
  | 'request-from-outside'
  | 'fault-power'
  | 'fault-crash'
  | 'fault-unit'
  | 'fault-partition'
  | 'fault-slow'
  | 'fault-other'
  | 'cordon'
  | 'visits'
  | 'builder'
  // Messages.
  | 'request'
  | 'answer'
  | 'refusal'
  | 'told'
  | 'store'
  | 'look-up'
  | 'stored'
  | 'cri'
  | 'cri-answer'
  | 'registry'
  | 'registry-answer'
  | 'internet'
  | 'internet-response'
  | 'packet'
  | 'unheard'
  | 'message'
  // What the API server stored.
  | 'created'
  | 'bound'
  | 'reported'
  | 'pod-unready'
  | 'deleting'
  | 'deleted'
  | 'modified'
  // Choices.
  | 'scheduled'
  | 'unschedulable'
  | 'scale'
  | 'evict'
  | 'taint'
  | 'node-silent'
  | 'collect'
  | 'retry'
  | 'denied'
  | 'decision'
  // The truth on machines.
  | 'sandbox'
  | 'pulling'
  | 'pulled'
  | 'pull-failed'
  | 'container'
  | 'exited'
  | 'process'
  | 'machine'
  | 'topology'
  | 'link'
  | 'lost'
