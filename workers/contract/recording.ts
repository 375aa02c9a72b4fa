// The format of saved runs. The seed, topology and inputs determine a run, so replaying them reproduces it. Recordings
// from earlier releases must keep opening; see docs/contributing/recording-format.md.

import type { BrowserPurpose } from './browser.ts'
import type { ObjectEdit } from './documents.ts'
import type { DownloadFailure } from './download.ts'
import type { Fault } from './fault.ts'
import type { TerminalId } from './terminal.ts'
import type { MachineChange, Topology } from './topology.ts'

/**
 * How a saved run was opened.
 * - `same`: replayed to an identical trace.
 * - `equivalent`: replayed with different timing to the same results and state.
 * - `restored`: restored from its checkpoint; history begins at `Frame.recordedFromMs`.
 * - `different`: the replay diverged, and there was no usable checkpoint.
 * - `unknown`: there was nothing to compare with.
 */
export type Replayed = 'same' | 'equivalent' | 'restored' | 'different' | 'unknown'

/** A checkpoint that a run was opened without. Whoever stores the run must keep the original. */
export type UnreadableCheckpoint = {
  readonly field: 'base' | 'checkpoint'
  /** `damaged`: its checksum is wrong. `unsupported`: this release rejects its content, which a later one may have written. */
  readonly cause: 'damaged' | 'unsupported'
  readonly message: string
}

/** A user input and its virtual time. */
export type RecordedInput = {
  readonly atMs: number
  /**
   * 0 for success, else the exit code, the number of rejected documents or the HTTP status. Absent until it is known.
   * Standard input has one only if a shell ran it as a command.
   */
  readonly result?: number
  /** It builds a shared cluster, and is nobody's action. The run's history begins at the last such input. */
  readonly isStaged?: boolean
} & (
  | {
      readonly type: 'apply'
      readonly text: string
      readonly file: string
      readonly dryRun: boolean
      /** Installs the text as its own tool would, with this as the default namespace. */
      readonly installIn?: string
      /** With `installIn`: applies only the file's objects at these positions, in this order. An empty `text` repeats the file's last one. */
      readonly positions?: readonly number[]
      readonly edit?: ObjectEdit
      /** Where the text is also saved, or '' for nowhere. The default is the last part of `file`, in the home directory. */
      readonly savesTo?: string
    }
  /** The editor writes a buffer. It is no change for Undo, and adds nothing to the trace. An empty `name` does nothing. */
  | {
      readonly type: 'save'
      readonly name: string
      readonly text: string
      readonly machine?: string
      readonly isExample?: boolean
      readonly isCarried?: boolean
    }
  /** A name that ends with a slash is a zipped directory, and `~/` is what the home directory starts with. */
  | { readonly type: 'file'; readonly name: string; readonly base64: string }
  /** The bytes of a real URL, or why they could not be fetched. */
  | { readonly type: 'download'; readonly url: string; readonly base64: string; readonly failure?: DownloadFailure }
  | {
      readonly type: 'exec'
      readonly line: string
      readonly terminal?: TerminalId
      /** A restore has ended the command before it. A replay from the start ends that command here. */
      readonly isAfterRestore?: boolean
    }
  | { readonly type: 'interrupt'; readonly terminal?: TerminalId }
  | {
      readonly type: 'stdin'
      readonly text: string
      readonly terminal?: TerminalId
      /** The terminal did not show it, because a program had asked for a password. */
      readonly isHidden?: boolean
      /** No known prompt had asked for it, so it may be a password, and no audience sees it. */
      readonly isUnprompted?: boolean
      /** The file that vi or nano has saved on it, named as in `save`. */
      readonly wrote?: { readonly name: string; readonly machine?: string }
    }
  | { readonly type: 'close-terminal'; readonly terminal?: TerminalId }
  /** A lesson's set-up or check, which no terminal shows. Only a traced one counts as the cause of what it does. */
  | {
      readonly type: 'script'
      readonly machine: string
      readonly name: string
      readonly text: string
      readonly isTraced: boolean
      /** 0 lets it run for as long as it wants. */
      readonly timeoutMs: number
    }
  /** The SDK's `registerImage`. The labels define the image's stand-in. */
  | { readonly type: 'image'; readonly name: string; readonly labels: Readonly<Record<string, string>> }
  /** Makes the run a trial of an experiment. */
  | { readonly type: 'substitute'; readonly rule: Substitution }
  | { readonly type: 'chaos'; readonly fault: Fault }
  | { readonly type: 'machine'; readonly change: MachineChange }
  /** A request from an external client, through `npm run serve`. It is sent from the simulated laptop. */
  | {
      readonly type: 'request'
      readonly id: number
      readonly request: OutsideRequest
      /** Set if the Browser panel sent it. The path is then a whole URL, and `id` is unused. */
      readonly browser?: BrowserPurpose
    }
  | { readonly type: 'upload'; readonly id: number; readonly channel: string; readonly text: string }
  | { readonly type: 'hang-up'; readonly id: number }
)
export type FieldAddress = {
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /** In the storage version. */
  readonly path: readonly (string | number)[]
}

/** Until `untilMs`, wherever a user writes the field as `from`, `to` is stored. Undefined stands for an absent field. */
export type Substitution = FieldAddress & { readonly from?: unknown; readonly to?: unknown; readonly untilMs?: number }

/**
 * Marks a text that the user has not written in this run: an untouched example, or a draft that 1.0 brought along from another
 * run. Its `save` gets a `result` when something reads the file.
 */
export type SaveOrigin = { readonly isExample?: boolean; readonly isCarried?: boolean }
/** What is secret in a run. `names` are those of objects and images that occur in a value, and are shown in any case. */
export type SecretList = { readonly values: readonly string[]; readonly names: readonly string[] }
/** An HTTP request to the API server. Header names are lowercase. The body is text or an already decoded value. */
export type OutsideRequest = {
  readonly method: string
  readonly path: string
  readonly headers: Readonly<Record<string, string>>
  readonly body?: unknown
}
export type Recording = {
  /** Format 1 has no results, choices or checkpoints, and is converted when it is opened. */
  readonly version: 1 | 2
  readonly seed: number
  readonly topology: Topology
  readonly inputs: readonly RecordedInput[]
  /** The indexes of the inputs that changed something, in ascending order. A replay finds them again. */
  readonly changes?: readonly number[]
  /** Virtual ms up to which to run before the first frame; 0: until the cluster is up. */
  readonly untilMs: number
  /** The trace hash at `untilMs`, to detect a replay that diverges. */
  readonly hash?: string
  readonly choices?: readonly RecordedChoice[]
  /** Absent in runs of releases before the JavaScript engine. */
  readonly programs?: ProgramHistory
  /** Absent in runs of releases before 0.7.0, and in new runs. Read it with `releasesOf`. */
  readonly releases?: readonly ReleaseSpan[]
  /** The release that has replayed an earlier release's inputs to their results, from this input on. They need no converter. */
  readonly replayedBy?: ReleaseSpan
  /** Only for the converter: what kept the behavior of a release before 1.2.0, as `change subject`. */
  readonly exemptions?: readonly ProgramMark[]
  /** The checkpoint that this run was restored from: its history begins there. */
  readonly base?: Checkpoint
  /** The latest checkpoint. One that is later than `untilMs` or than the last input is ignored, and so is such a `base`. */
  readonly checkpoint?: Checkpoint
  /** Opens from the checkpoint if its `replayCost` is higher. It is no part of a saved run. */
  readonly maxReplayCost?: number
}
/** The release that made the inputs from an index on: a version, or `unnamed` for either 0.5.0 or 0.6.0. */
export type ReleaseSpan = readonly [firstInput: number, release: string]
/** Which of the users' programs do not run. */
export type ProgramHistory = {
  /** Only for the converter: how many inputs come from a release without the engine. */
  readonly legacyInputs?: number
  /** Only for the converter: the programs that those inputs started. */
  readonly standIns?: readonly ProgramMark[]
  /** The programs that stalled the worker. */
  readonly stopped?: readonly ProgramMark[]
}
export type ProgramMark = readonly [program: string, atMs: number]
/** A decision that later inputs may depend on: `[25700, 'name pods/default/web-', 'x7k2p']`. */
export type RecordedChoice = readonly [atMs: number, key: string, value: string]
/** The state of every machine at one moment. */
export type Checkpoint = {
  readonly atMs: number
  /** How many inputs had been performed. */
  readonly inputCount: number
  /** The number of trace records that a replay to this moment produces after booting. */
  readonly replayCost: number
  /** The release that wrote or converted it. Absent before 1.3.0. */
  readonly release?: string
  /** JSON Lines, gzipped, as base64. */
  readonly state: string
}
