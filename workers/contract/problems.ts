// The result of the problems query: root causes, each with its effects and evidence.

/** A sentence in both languages. Text between backticks is a name or a value. */
export type Sentence = { readonly en: string; readonly ko: string }

/** An object that need not exist. `namespace` is '' for a cluster-scoped one. */
export type ObjectKey = { readonly kind: string; readonly namespace: string; readonly name: string }

export type ProblemEffect = {
  /** A workload rather than each of its pods. */
  readonly object: ObjectKey
  readonly text: Sentence
}

export type Problem = {
  /** The same for as long as the cause lasts. */
  readonly id: string
  /** The kind of cause, such as `missing-key`. */
  readonly cause: string
  /** The object whose manifest or state is at fault. */
  readonly object: ObjectKey
  /** What `object` refers to, but does not exist. */
  readonly missing?: ObjectKey
  /** The cause in one sentence. */
  readonly title: Sentence
  /** What would fix it, or the nearest match. */
  readonly advice?: Sentence
  readonly effects: readonly ProblemEffect[]
  /** The condition, event or field that shows it, in the cluster's own words. */
  readonly evidence: string
  /** Where the field at fault is, if the object was applied from a known file. */
  readonly source?: { readonly file: string; readonly line: number }
  /** Shows the same on a real cluster. */
  readonly command: string
  /** A command that adds a labeled stand-in for what the user's own cluster probably has. */
  readonly standIn?: string
}

/** A guess of a stand-in, in the words of its Event. */
export type StandInWarning = { readonly image: string; readonly message: string }
