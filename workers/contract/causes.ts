// The causes of a trace record.

import type { Sentence } from './problems.ts'
import type { Target } from './target.ts'
import type { ObjectName } from './view-models/object-name.ts'
import type { TraceLine } from './views.ts'

/** The causal chain that led to a trace record. */
export type Why = {
  /**
   * What started the chain. `cluster`: routine work that changes nothing. `unknown`: a timer that led to a change, whose
   * real cause the trace does not show. `forgotten`: its first records are no longer retained.
   */
  readonly origin: 'person' | 'fault' | 'cluster' | 'unknown' | 'forgotten'
  /** From the root cause to the requested record. */
  readonly steps: readonly CauseStep[]
  /** The chain as timed spans, together with the concurrent effects of the same root cause. */
  readonly spans: readonly CauseSpan[]
  /** The line of the user's manifest that caused it. */
  readonly manifest?: { readonly file: string; readonly line: number }
  /** What keeps the object from working now. A missing key or image changes nothing, so no step of the chain has it. */
  readonly problem?: Sentence | undefined
  /** Where the calls of the object's workload are failing now. */
  readonly failingCalls?: readonly FailingCall[]
}

export type FailingCall = ObjectName & { readonly hasNoReadyPod: boolean }

export type CauseStep = TraceLine & {
  readonly fact: Fact
  /** What to select in order to inspect this step: a message, an object, a program or a machine. */
  readonly target?: Target
  /** The link from the previous step is a missing message, as when a machine is down. */
  readonly isSilence?: boolean
  /** The link from the previous step is a timed retry. */
  readonly isAgain?: boolean
  /** With this request, a polling program reads the change of the previous step. */
  readonly isPolled?: boolean
  /** With this step, a periodic check notices the change of the previous step. */
  readonly isNoticed?: boolean
}

/** An interval in which a program was working or a message was in flight. */
export type CauseSpan = {
  /** The record that ends the span, or that sent the message. */
  readonly record: number
  /** The ID of the working component, or of the message's receiver. */
  readonly lane: string
  readonly from?: string
  readonly startMs: number
  readonly endMs: number
  readonly text: string
  /** Whether the span is on the critical path: if it were shorter, the chain would have ended earlier. */
  readonly isCritical: boolean
}

/** A translatable description of an event. `key` selects the sentence, and `values` fill its placeholders. */
export type Fact = { readonly key: FactKey; readonly values: Readonly<Record<string, string | number>> }
export type FactKey =
  // User actions.
  | 'applied'
  | 'typed'
  | 'stdin'
  | 'interrupted'
  | 'file-put'
  | 'browsed'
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
  | 'probe'
  | 'review'
  | 'unheard'
  | 'message'
  // API writes.
  | 'created'
  | 'bound'
  | 'reported'
  | 'pod-unready'
  | 'deleting'
  | 'deleted'
  | 'modified'
  // Decisions of components.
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
  // Actual state on machines.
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
