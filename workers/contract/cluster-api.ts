// The methods that the cluster worker exposes to the page. Everything in this directory is types only.

import type { CauseStep, Why } from './causes.ts'
import type { DocumentResult } from './documents.ts'
import type { Downloader } from './download.ts'
import type { Fault } from './fault.ts'
import type { Frame } from './frame.ts'
import type { ImportPlan } from './import-plan.ts'
import type { Inspection } from './inspection.ts'
import type { MachineDetails, MachineQuery } from './machine-details.ts'
import type { Speed, StepGoal } from './playback.ts'
import type { ObjectKey, Problem } from './problems.ts'
import type { Recording, Replayed } from './recording.ts'
import type { Target } from './target.ts'
import type { Completion, TerminalId } from './terminal.ts'
import type { RunOutcome, TimelineView } from './timeline.ts'
import type { MachineChange } from './topology.ts'
import type { ViewName, ViewResult } from './view-models/view-result.ts'
import type { WalkthroughMove, WalkthroughView } from './walkthrough.ts'
import type { Workings } from './workings.ts'

/** What the worker exposes. Every promise rejects with a plain Error whose message can be shown. */
export type ClusterApi = {
  /** Boots a cluster, or replays a recorded run up to its last input, and begins to send frames to `onFrame`; a promise from it holds more back. */
  start(recording: Recording, onFrame: (frame: Frame) => unknown, downloader?: Downloader): Promise<Replayed>
  play(): Promise<void>
  pause(): Promise<void>
  /** Virtual seconds a second, 0.001 to 1000, or `story`: slow while something happens that a person caused, else fast. */
  setSpeed(speed: Speed): Promise<void>
  /** Runs to the next moment of interest (then pauses). False: none came for a long time. */
  step(goal?: StepGoal): Promise<boolean>
  /** Goes back to the moment of interest before, over what was recorded. False: there is none. */
  stepBack(goal?: StepGoal): Promise<boolean>
  /**
   * Goes to a moment (then pauses): to the past over what was recorded, to what has not been yet by running there as fast
   * as can be. Resolves with where it is then: elsewhere when it was cancelled or that far back nothing is kept.
   */
  seek(atMs: number): Promise<number>
  /** Ends a run to a later moment where it is. */
  cancel(): Promise<void>
  /** What happened when, between two moments, with how busy the cluster was in so many equal parts of that time. */
  timeline(fromMs: number, toMs: number, parts: number): Promise<TimelineView>
  /** Applies manifests as `kubectl apply -f` does. `file` is the name they are known under. */
  apply(text: string, file: string, dryRun: boolean): Promise<readonly DocumentResult[]>
  /** Prepares a `kubectl get -o yaml` dump for a new cluster. The running cluster is not affected. */
  planImport(text: string): Promise<ImportPlan>
  /** The YAML of an ImageDescription to edit: the images' current settings, or else what their pods declare. */
  draftImageDescription(images: readonly string[]): Promise<string>
  /** The workloads with a running pod whose image the ImageDescriptions in `text` name. */
  describedWorkloads(text: string): Promise<readonly ObjectKey[]>
  /** Puts a file of any bytes into the home folder of the laptop. Returns the error of an invalid image description in it. */
  putFile(name: string, base64: string): Promise<string | undefined>
  /**
   * Runs a line in a terminal's shell; output comes through frames' `terminal`. Resolves with the exit code.
   * `!!` and `!$` are expanded unless `isVerbatim` is set, as it is for scripts.
   */
  exec(line: string, terminal?: TerminalId, isVerbatim?: boolean): Promise<number>
  /** Ctrl-C: interrupts what `exec` runs. */
  interrupt(terminal?: TerminalId): Promise<void>
  /** Sends a line of standard input to what `exec` runs. */
  input(text: string, terminal?: TerminalId): Promise<void>
  /** Ends a terminal's shell and everything that runs in it. */
  closeTerminal(terminal: TerminalId): Promise<void>
  /** What could stand at the cursor, as the shell's completion offers it. */
  complete(line: string, cursor: number, terminal?: TerminalId): Promise<Completion>
  chaos(fault: Fault): Promise<void>
  /** Resolves once the Node object has been changed too: with kubectl's error if that failed, or else with ''. */
  changeMachine(change: MachineChange): Promise<string>
  /** The columns that an object's `cells` belong to. */
  columnsOf(
    plural: string,
  ): Promise<readonly { readonly name: string; readonly wideOnly: boolean; readonly numeric: boolean }[]>
  /** Everything known about one thing, for the inspector; undefined when it is gone and forgotten. */
  inspect(target: Target): Promise<Inspection | undefined>
  /** What a focused view draws, at the time shown. Traffic totals leave out requests sent before `totalsSinceMs`. */
  view(name: ViewName, totalsSinceMs?: number): Promise<ViewResult>
  /** The figures behind the view of a workload, a Service or a node, at the time shown. */
  details(uid: string): Promise<Workings | undefined>
  /** The root causes of what does not work, at the time shown. */
  problems(): Promise<readonly Problem[]>
  /** A machine's files, units or processes as they are now, also while the past is shown. */
  machineDetails(machine: string, query: MachineQuery): Promise<MachineDetails>
  /** What led to a trace record, back to what a person did or what broke. */
  why(record: number): Promise<Why>
  /** What a record says, for a sentence; undefined when it is gone. */
  describeRecord(record: number): Promise<CauseStep | undefined>
  /** The step lists and node outages at the time shown. */
  walkthrough(): Promise<WalkthroughView>
  /** False: there is no such step, or it is older than the recorded history. */
  moveWalkthrough(move: WalkthroughMove): Promise<boolean>
  /**
   * The run so far, or up to and including a moment. With `recent`, for autosaves, a large cluster reuses its last checkpoint.
   */
  recording(untilMs?: number, checkpoint?: 'fresh' | 'recent'): Promise<Recording>
  /** All objects and Events as they are now, for comparing two runs. */
  outcome(): Promise<RunOutcome>
  /** Rolling hash of the trace and virtual time, for telling runs apart. */
  fingerprint(): Promise<{ readonly hash: string; readonly records: number; readonly nowMs: number }>
  /** Answers at once; a worker that does not answer within 2 s is hung. */
  ping(): Promise<void>
}
