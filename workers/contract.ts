// The vocabulary between the page and the cluster's Web Worker: types only. The page sends commands and gets frames:
// what changed since the frame before, never the whole state.

/** What the worker exposes. Every promise rejects with a plain Error whose message can be shown. */
export type ClusterApi = {
  /** Boots a cluster, or replays a recorded run up to its last input, and begins to send frames to `onFrame`; a promise from it holds more back. */
  start(recording: Recording, onFrame: (frame: Frame) => unknown): Promise<Replayed>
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
  /** Puts a file of any bytes into the home folder of the laptop. */
  putFile(name: string, base64: string): Promise<void>
  /** Runs a line in a terminal's shell; output comes through frames' `terminal`. Resolves with the exit code. */
  exec(line: string, terminal?: TerminalId): Promise<number>
  /** Ctrl-C: interrupts what `exec` runs. */
  interrupt(terminal?: TerminalId): Promise<void>
  /** Sends a line of standard input to what `exec` runs. */
  input(text: string, terminal?: TerminalId): Promise<void>
  /** Ends a terminal's shell and everything that runs in it. */
  closeTerminal(terminal: TerminalId): Promise<void>
  /** What could stand at the cursor, as the shell's completion offers it. */
  complete(line: string, cursor: number, terminal?: TerminalId): Promise<Completion>
  chaos(fault: Fault): Promise<void>
  /** The columns that an object's `cells` belong to. */
  columnsOf(
    plural: string,
  ): Promise<readonly { readonly name: string; readonly wideOnly: boolean; readonly numeric: boolean }[]>
  /** Everything known about one thing, for the inspector; undefined when it is gone and forgotten. */
  inspect(target: Target): Promise<Inspection | undefined>
  /** A machine's files, units or processes as they are now, also while the past is shown. */
  machineDetails(machine: string, query: MachineQuery): Promise<MachineDetails>
  /** What led to a trace record, back to what a person did or what broke. */
  why(record: number): Promise<Why>
  /** What a record says, for a sentence; undefined when it is gone. */
  tell(record: number): Promise<CauseStep | undefined>
  /** The step lists and node outages at the time shown. */
  walkthrough(): Promise<WalkthroughView>
  /** False: there is no such step, or it is older than the recorded history. */
  moveWalkthrough(move: WalkthroughMove): Promise<boolean>
  /**
   * What would let a pod fit that found no node: each one tried on the cluster as it is now, with all of the scheduler's
   * filters, and told only if it works. Undefined: the pod has a node, or is gone, or nothing was tried.
   */
  schedulingFixes(podUid: string): Promise<readonly SchedulingFix[] | undefined>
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

export type Speed = number | 'story'

/** What to step to: the arrival of a message, a choice that a program makes, a change of one thing. */
export type StepGoal =
  | { readonly type: 'message' }
  | { readonly type: 'decision' }
  | { readonly type: 'change'; readonly target: Target }

/**
 * How a saved run was opened.
 * - `same`: replayed to an identical trace.
 * - `equivalent`: replayed with different timing to the same results and state.
 * - `restored`: restored from its checkpoint; history begins at `Frame.recordedFromMs`.
 * - `different`: the replay diverged, and there was no usable checkpoint.
 * - `unknown`: there was nothing to compare with.
 */
export type Replayed = 'same' | 'equivalent' | 'restored' | 'different' | 'unknown'

export type MachineRole =
  | 'laptop'
  | 'control-plane'
  | 'worker'
  | 'registry'
  | 'etcd'
  | 'load-balancer'
  | 'visitors'
  /** The provider whose machines the nodes are. */
  | 'cloud'
export type TopologyMachine = {
  readonly name: string
  readonly role: MachineRole
  readonly address: string
  readonly cpuMillis: number
  readonly memoryBytes: number
}
export type Topology = { readonly machines: readonly TopologyMachine[] }

/** What a person did, and when, in virtual ms. */
export type RecordedInput = {
  readonly atMs: number
  /** 0 for success, else the exit code, the number of rejected documents or the HTTP status. Absent until it is known. */
  readonly result?: number
} & (
  | { readonly type: 'apply'; readonly text: string; readonly file: string; readonly dryRun: boolean }
  | { readonly type: 'file'; readonly name: string; readonly base64: string }
  | { readonly type: 'exec'; readonly line: string; readonly terminal?: TerminalId }
  | { readonly type: 'interrupt'; readonly terminal?: TerminalId }
  | { readonly type: 'stdin'; readonly text: string; readonly terminal?: TerminalId }
  | { readonly type: 'close-terminal'; readonly terminal?: TerminalId }
  | { readonly type: 'chaos'; readonly fault: Fault }
  /** A client outside of the simulation, over `npm run serve`: its requests leave from the laptop. */
  | { readonly type: 'request'; readonly id: number; readonly request: OutsideRequest }
  | { readonly type: 'upload'; readonly id: number; readonly channel: string; readonly text: string }
  | { readonly type: 'hang-up'; readonly id: number }
)
/** An HTTP request to the API server. Names of headers are in lower case; the body is its text, or the value it was. */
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
  /** Virtual ms up to which to run before the first frame; 0: until the cluster is up. */
  readonly untilMs: number
  /** The trace's hash at `untilMs`, to see whether a replay comes out the same. */
  readonly hash?: string
  readonly choices?: readonly RecordedChoice[]
  /** The checkpoint that this run was restored from: its history begins there. */
  readonly base?: Checkpoint
  /** The latest checkpoint. One that is later than `untilMs` or than the last input is ignored, and so is such a `base`. */
  readonly checkpoint?: Checkpoint
}
/** A decision that later inputs may depend on: `[25700, 'name pods/default/web-', 'x7k2p']`. */
export type RecordedChoice = readonly [atMs: number, key: string, value: string]
/** The state of every machine at one moment. */
export type Checkpoint = {
  readonly atMs: number
  /** How many inputs had been performed. */
  readonly inputCount: number
  /** The number of trace records that a replay to this moment produces after booting. */
  readonly replayCost: number
  /** JSON Lines, gzipped, as base64. */
  readonly state: string
}

export type Fault =
  | { readonly type: 'power'; readonly machine: string; readonly on: boolean }
  | { readonly type: 'crash'; readonly machine: string; readonly program: string }
  /** systemctl stop / start. */
  | { readonly type: 'unit'; readonly machine: string; readonly unit: string; readonly running: boolean }
  | {
      readonly type: 'partition'
      readonly machine: string
      readonly direction: 'both' | 'outgoing' | 'incoming'
      readonly cut: boolean
    }
  | { readonly type: 'slow-link'; readonly machine: string; readonly extraMs: number; readonly loss: number }
  | { readonly type: 'cordon'; readonly node: string; readonly cordoned: boolean }
  /** People outside visit a Service (`namespace/name`) at its port on the nodes; they leave when it is no times a second. */
  | {
      readonly type: 'visits'
      /** Where they are. */
      readonly machine: string
      readonly service: string
      readonly port: number
      /** Of the Service's load balancer: they go there, and not to the nodes. */
      readonly address?: string
      readonly perSecond: number
    }

// ---------------------------------------------------------------------------------------------------------- frames

/** Changes since the frame before. The first frame holds everything. Lists of removed things hold their ids. */
export type Frame = {
  /** Frames count up from 1 without gaps. */
  readonly number: number
  /** Virtual time up to which this frame tells. */
  readonly nowMs: number
  /** Virtual time that the cluster has come to: later than `nowMs` when the frame shows the past. */
  readonly headMs: number
  /** The oldest moment that can be looked at. */
  readonly recordedFromMs: number
  /** The cluster runs to this moment as fast as can be. */
  readonly goalMs?: number
  /** While a format 1 run is being converted, the fraction that is done. */
  readonly converted?: number
  /** Time did not pass since the frame before, but was jumped over, there or back: what was under way is gone. */
  readonly isJump?: boolean
  /** How fast virtual time passes at present, in virtual ms a real ms; 0: paused. */
  readonly rate: number
  readonly playing: boolean
  readonly speed: Speed
  readonly seed: number
  /** Whether the cluster has come up: API server answering, all nodes Ready, kube-system running. */
  readonly booted: boolean
  readonly machines: readonly MachineView[]
  readonly components: readonly ComponentView[]
  readonly removedComponents: readonly string[]
  readonly objects: readonly ObjectView[]
  readonly removedObjects: readonly string[]
  readonly sandboxes: readonly SandboxView[]
  readonly removedSandboxes: readonly string[]
  readonly berths: readonly BerthView[]
  readonly removedBerths: readonly string[]
  /** Owners that got a colour. */
  readonly colours: readonly { readonly root: string; readonly colour: number }[]
  readonly messages: readonly MessageView[]
  readonly trace: readonly TraceLine[]
  /** Trace records that no longer can be looked at. */
  readonly traceFallenOut: number
  readonly terminal: readonly TerminalOutput[]
}

/** The computer, not the API's Node. */
export type MachineView = TopologyMachine & {
  readonly on: boolean
  /** In which direction its network is cut. */
  readonly partition: 'none' | 'both' | 'outgoing' | 'incoming'
  readonly extraLatencyMs: number
}

/** A program on a machine. */
export type ComponentView = {
  /** `worker-1/kubelet`. */
  readonly id: string
  readonly machine: string
  readonly name: string
  readonly alive: boolean
  /** How often it was started again. */
  readonly restarts: number
  /** Its inner state, as it tells it: plain values, by name. */
  readonly state: Readonly<Record<string, unknown>>
}

/** What the API says of an object. The uid is its id. */
export type ObjectView = {
  readonly uid: string
  readonly apiVersion: string
  readonly kind: string
  readonly plural: string
  readonly namespace: string
  readonly name: string
  readonly resourceVersion: number
  /** uid of the controlling owner, or ''. */
  readonly owner: string
  /** uid of the topmost owner, or its own: pods of one Deployment share it. */
  readonly root: string
  readonly labels: Readonly<Record<string, string>>
  readonly createdAtMs: number
  /** Virtual ms at which its grace period ends; undefined: not being deleted. */
  readonly goneAtMs?: number
  /** The trace record of its last write. */
  readonly record: number
  /**
   * Which edition of its template it is, or wants: of workloads, of ReplicaSets, and of pods that have one of their own. A pod
   * of another edition than its workload's is of the old.
   */
  readonly revision?: string
  /** The cells of `kubectl get -o wide`; names of the columns come from `columnsOf`. */
  readonly cells: readonly (string | number | boolean | null)[]
  /** Pod counts of a Deployment, ReplicaSet, ReplicationController, StatefulSet or DaemonSet. */
  readonly replicas?: { readonly desired: number; readonly current: number; readonly ready: number }
  readonly pod?: PodView
  readonly node?: NodeView
  readonly service?: ServiceView
}

/** How a pod is drawn. The words are those of the STATUS column. */
export type PodView = {
  readonly node: string
  readonly ip: string
  readonly phase: string
  /** `Running`, `CrashLoopBackOff`, `Init:0/1`, `Terminating`… */
  readonly status: string
  readonly look: PodLook
  readonly ready: number
  readonly containers: number
  readonly restarts: number
  readonly cpuMillis: number
  readonly memoryBytes: number
  /** Why it is not running, in one sentence of the API (a condition's or a container state's message); '' when there is nothing to say. */
  readonly reason: string
}

export type PodLook =
  | 'pending'
  | 'creating'
  | 'running'
  | 'ready'
  | 'backoff'
  | 'terminating'
  | 'completed'
  | 'failed'
  | 'unknown'

export type NodeView = {
  readonly ready: 'True' | 'False' | 'Unknown'
  readonly unschedulable: boolean
  readonly taints: readonly string[]
  readonly allocatableCpuMillis: number
  readonly allocatableMemoryBytes: number
  readonly allocatablePods: number
}

export type ServiceView = {
  readonly type: string
  readonly clusterIP: string
  readonly ports: readonly string[]
  readonly firstPort: number
  /** Where its first port can be had on every node; 0: nowhere. */
  readonly nodePort: number
  /** Of its load balancer; '': it has none. */
  readonly externalIP: string
  /** Where each port leads: `80 → 8080`, `30080 → 80 → http (8080)`. */
  readonly targets: readonly string[]
  /** uids of the pods behind it that are ready. */
  readonly endpoints: readonly string[]
  /** uids of those that are not. */
  readonly unready: readonly string[]
  /** How many ready addresses are behind it: pods, or others, such as the API server's. */
  readonly addresses: number
}

/**
 * Where a pod lies: its place in the hold of its machine, or in the anchorage ('') while it has none. A pod keeps its place
 * until it has gone from the API and from the machine; the next takes the first one free.
 */
export type BerthView = { readonly uid: string; readonly hold: string; readonly place: number }

/** The truth about a pod on a machine, from its container runtime. */
export type SandboxView = {
  /** `machine/pod uid`. */
  readonly id: string
  /** uid of the pod that it is shown as: a static pod's is that of its mirror pod once there is one. */
  readonly shownAs: string
  readonly machine: string
  readonly podUid: string
  readonly namespace: string
  readonly podName: string
  /** Image pull under way: 0 to 1; undefined: none. */
  readonly pull?: {
    readonly image: string
    readonly progress: number
    readonly startedAtMs: number
    readonly endsAtMs: number
  }
  readonly containers: readonly { readonly name: string; readonly state: string; readonly exitCode?: number }[]
}

export type MessageShape = 'write' | 'read' | 'answer' | 'watch' | 'raft' | 'cri' | 'packet' | 'refused'

/** A message under way. It is at `(now − sentAtMs) / (arrivesAtMs − sentAtMs)` of its way. */
export type MessageView = {
  readonly id: number
  readonly exchange: number
  readonly shape: MessageShape
  /** Ids of components (`worker-1/kubelet`), or `pod:` and a uid. */
  readonly from: string
  readonly to: string
  readonly sentAtMs: number
  /** Infinity: held back by a cut link. */
  readonly arrivesAtMs: number
  /** Of one that is held back: between which machines, and when its connection is given up at the latest. */
  readonly held?: { readonly between: readonly string[]; readonly untilMs: number }
  /** `POST pods`, `watch MODIFIED Pod default/web-1`. */
  readonly label: string
  /** uid of the object that it is about, or ''. */
  readonly about: string
  /** Id of the input that set it off, or 0 for what the cluster does of its own accord. */
  readonly root: number
}

/** One line of the trace list. `key` and `values` choose a sentence in the reader's language. */
export type TraceLine = {
  readonly id: number
  readonly atMs: number
  readonly cause: number
  readonly root: number
  readonly type: 'message' | 'lost' | 'write' | 'decision' | 'runtime' | 'process' | 'machine' | 'link' | 'input'
  /** Component that did it: `control-plane/kube-scheduler`, or a machine, or `you`. */
  readonly source: string
  /** What happened, in the words of the protocol: `POST /api/v1/…/pods → 201`. Not translated. */
  readonly text: string
  /** uid of the object that it is about, or ''. */
  readonly about: string
}

export type MachineQuery =
  | { readonly type: 'path'; readonly path: string }
  | { readonly type: 'units' }
  | { readonly type: 'processes' }

export type MachineDetails =
  | { readonly type: 'directory'; readonly entries: readonly FileView[]; readonly omitted: number }
  /** Binary, large and special files have no text. */
  | { readonly type: 'file'; readonly text: string | undefined }
  | { readonly type: 'units'; readonly units: readonly UnitView[] }
  | { readonly type: 'processes'; readonly processes: readonly ProcessView[] }
  | { readonly type: 'error'; readonly message: string }

export type FileView = {
  readonly name: string
  readonly type: 'file' | 'directory' | 'symlink' | 'device'
  readonly mode: number
  /** `root:root`. */
  readonly owner: string
  readonly sizeBytes: number
  /** Of a symlink. */
  readonly target?: string
}

export type UnitView = {
  readonly name: string
  readonly description: string
  readonly activeState: string
  readonly subState: string
  readonly enablement: string
  readonly pid?: number
}

/** Listed after its parent, whose depth is one less. */
export type ProcessView = {
  readonly pid: number
  readonly depth: number
  readonly user: string
  readonly command: string
}

/** A terminal tab, 0 to 99. Each has its own shell, which starts with its first command. Omitted means 0. */
export type TerminalId = number

export type TerminalOutput = {
  readonly stream: 'stdout' | 'stderr'
  readonly text: string
  readonly terminal?: TerminalId
  /** Comes with empty text. Lets the page rebuild its tabs, and what runs in them, from a replay. */
  readonly event?: TerminalEvent
}

export type TerminalEvent =
  | { readonly type: 'exec'; readonly line: string }
  | { readonly type: 'stdin'; readonly text: string }
  | { readonly type: 'exit'; readonly code: number }
  | { readonly type: 'close' }

// ------------------------------------------------------------------------------------------------------- the timeline

/** What one finds one's way through a run by. `what` and `values` choose a sentence in the reader's language. */
export type Landmark = {
  readonly record: number
  readonly atMs: number
  /** Of what lasts, when it was over; absent: it goes on, or is a moment. */
  readonly endMs?: number
  /** So many of the same sort at about that time, told as one; absent: one. */
  readonly count?: number
  readonly lane: 'you' | 'fault' | 'rollout' | 'pod' | 'node'
  /** A recorded input's or a fault's type, `rollout`, `ready`, `unready`, `panicked`. */
  readonly what: string
  readonly values: Readonly<Record<string, string | number>>
  /** uid of the object that it is about, or ''. */
  readonly about: string
}

export type TimelineView = {
  readonly fromMs: number
  readonly toMs: number
  readonly landmarks: readonly Landmark[]
  /** Messages a virtual second in each part: what a person's actions led to, and what the cluster does of its own accord. */
  readonly yours: readonly number[]
  readonly others: readonly number[]
}

/** How a run stands, for comparing it with another. */
export type RunOutcome = {
  readonly nowMs: number
  readonly hash: string
  readonly objects: readonly {
    readonly kind: string
    readonly namespace: string
    readonly name: string
    /** Topmost owner as `Kind name`, or ''. */
    readonly owner: string
    readonly status: string
    /** The object without what differs from run to run (uids, revisions, times). */
    readonly object: unknown
  }[]
  readonly events: readonly {
    readonly type: string
    readonly reason: string
    readonly about: string
    readonly message: string
    readonly count: number
  }[]
  /** There was more than is told. */
  readonly isCut: boolean
}

// ---------------------------------------------------------------------------------------------------------- answers

export type DocumentResult = {
  /** 0 for the first document of the file. */
  readonly document: number
  /** Line on which it begins, from 1. */
  readonly line: number
  readonly kind: string
  readonly name: string
  readonly namespace: string
  readonly outcome: 'created' | 'configured' | 'unchanged' | 'invalid' | 'failed'
  /** kubectl's line for it, or its error. */
  readonly message: string
  /** The message of the API server that settled it; 0: it was not asked. */
  readonly record: number
  /** What is wrong with which line, when known. */
  readonly problems: readonly { readonly line: number; readonly field: string; readonly message: string }[]
}

export type Completion = {
  /** Where in the line the candidates begin. */
  readonly from: number
  readonly candidates: readonly { readonly text: string; readonly hint: string }[]
}

export type Target =
  | { readonly type: 'object'; readonly uid: string }
  | { readonly type: 'component'; readonly id: string }
  | { readonly type: 'machine'; readonly name: string }
  | { readonly type: 'message'; readonly id: number }

export type Inspection =
  | {
      readonly type: 'object'
      readonly yaml: string
      readonly conditions: readonly {
        readonly type: string
        readonly status: string
        readonly reason: string
        readonly message: string
      }[]
      readonly events: readonly {
        readonly type: string
        readonly reason: string
        readonly message: string
        readonly count: number
        readonly atMs: number
        readonly source: string
      }[]
      /** From the object itself up to its topmost owner. */
      readonly owners: readonly { readonly uid: string; readonly kind: string; readonly name: string }[]
      readonly history: readonly TraceLine[]
      /** Of a pod that was scheduled or could not be: verdicts of the last attempt. */
      readonly scheduling?: SchedulingView
      readonly workings?: Workings
      /** Of what was applied: what applying it again would do. */
      readonly merge?: MergeView
    }
  | { readonly type: 'component'; readonly view: ComponentView; readonly recent: readonly TraceLine[] }
  | {
      readonly type: 'machine'
      readonly view: MachineView
      readonly recent: readonly TraceLine[]
      /** Of the node that the machine is, if there is one. */
      readonly workings?: Workings
    }
  | {
      readonly type: 'message'
      readonly line: TraceLine
      readonly protocol: string
      /** `request`, `response`, `event`… */
      readonly part: string
      readonly title: string
      /** Bodies; of other protocols the whole message. */
      readonly request: string
      readonly response: string
      /** Ids of components, or `pod:` and a uid. */
      readonly from: string
      readonly to: string
      readonly addresses: string
      readonly latencyMs: number
      /** From sending the request until the answer has arrived. */
      readonly answeredAfterMs?: number
      readonly api?: ApiExchange
    }

/** A request to the API server, with what the server knew and did about it. */
export type ApiExchange = {
  readonly method: string
  readonly path: string
  /** HTTP status; 0: not answered yet. */
  readonly status: number
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly user: { readonly name: string; readonly groups: readonly string[] }
  /** By the roles as they are now. */
  readonly allowedBy:
    | { readonly type: 'masters' }
    | { readonly type: 'node'; readonly node: string }
    | { readonly type: 'rbac'; readonly binding: string; readonly role: string; readonly rule: string }
    | { readonly type: 'nothing' }
  /** etcd revision that it was stored or read at; 0: none. */
  readonly revision: number
  /** Hunks of a unified diff of what was stored before and after; '' when nothing was replaced. */
  readonly diff: string
  /** Fields that the server added to what was sent, and which part of it did. */
  readonly added: readonly { readonly path: string; readonly value: string; readonly by: string }[]
  /** Of `kubectl apply`. */
  readonly merge?: MergeView
}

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
  | 'link'
  | 'lost'

/** A change that would let a pod fit. */
export type SchedulingFix = {
  readonly change: /** Containers ask for no more than `to` altogether. Quantities. */
    | { readonly type: 'smaller-request'; readonly resource: string; readonly from: string; readonly to: string }
    | { readonly type: 'toleration'; readonly key: string; readonly value: string; readonly effect: string }
    | { readonly type: 'node-label'; readonly node: string; readonly key: string; readonly value: string }
    | { readonly type: 'uncordon'; readonly node: string }
    /** Another pod, that has devices which this one claims. */
    | { readonly type: 'delete-pod'; readonly namespace: string; readonly pod: string }
    /** Another node like `node`, with `needed` of the resource allocatable. */
    | {
        readonly type: 'bigger-node'
        readonly node: string
        readonly resource: string
        readonly needed: string
        readonly has: string
      }
    /** The pod no longer demands it: `field` of its spec, `nodeSelector.disktype`. */
    | { readonly type: 'without'; readonly field: string }
  /** Nodes that the pod would fit on then, all of them. */
  readonly nodes: readonly string[]
  /**
   * What to type to have it, one after the other; of a pod that a controller owns, at the owner's template. None: no
   * command does it (a machine has to be bought).
   */
  readonly commands: readonly string[]
}

export type SchedulingView = {
  /** The node chosen, or ''. */
  readonly chosen: string
  /** The message of FailedScheduling, or ''. */
  readonly message: string
  /** How many nodes were looked at, and how many of them passed. */
  readonly evaluated: number
  readonly feasible: number
  /** Pods (`namespace/name`) that were to make room. */
  readonly victims: readonly string[]
  /** The filters that had a say, in the order in which a node is asked; the first refusal ends it. */
  readonly filters: readonly string[]
  readonly nodes: readonly {
    readonly name: string
    /** '' when it passed all filters. */
    readonly rejectedBy: string
    readonly reasons: readonly string[]
    readonly total: number
    readonly scores: readonly {
      readonly plugin: string
      readonly raw: number
      readonly normalized: number
      readonly weight: number
    }[]
  }[]
}

// --------------------------------------------------------------------------------------------------------- workings

/** How a thing comes to be as it is, reckoned by the functions of the programs that make it so. */
export type Workings = DeploymentRollout | PodwiseRollout | ServiceWorkings | NodeWorkings

/** A number of pods as it is written (`25%`), what that is exactly (0.75), and the whole pods that it counts as. */
export type Bound = { readonly written: string; readonly exact: number; readonly pods: number }

export type DeploymentRollout = {
  readonly type: 'deployment'
  readonly strategy: 'RollingUpdate' | 'Recreate'
  readonly replicas: number
  readonly maxSurge: Bound
  readonly maxUnavailable: Bound
  /** So many pods there may be at most, and so many have to be available at least. */
  readonly most: number
  readonly least: number
  /** So many there are, and so many of them are available. */
  readonly there: number
  readonly available: number
  /** Those that have pods or shall have some, and the new one; the newest first. */
  readonly replicaSets: readonly {
    readonly uid: string
    readonly name: string
    readonly revision: number
    readonly isNew: boolean
    readonly wanted: number
    readonly there: number
    readonly ready: number
    readonly available: number
  }[]
  readonly next: RolloutStep
  readonly deadline?: Deadline
}

/** By when there has to be progress. */
export type Deadline = { readonly atMs: number; readonly seconds: number; readonly isPassed: boolean }

/** A StatefulSet's or a DaemonSet's rollout, which goes from place to place. */
export type PodwiseRollout = {
  readonly type: 'podwise'
  readonly kind: 'StatefulSet' | 'DaemonSet'
  readonly strategy: 'RollingUpdate' | 'OnDelete'
  /** Of so many places: ordinals or nodes. */
  readonly replicas: number
  readonly maxUnavailable: Bound
  readonly maxSurge?: Bound
  /** Ordinals below it keep the old template; 0: none. */
  readonly partition: number
  /** Whether a StatefulSet's pods wait for each other. */
  readonly isOrdered: boolean
  readonly places: readonly {
    /** `web-0`, or a node. */
    readonly name: string
    readonly isHeld: boolean
    readonly pods: readonly {
      readonly uid: string
      readonly isNew: boolean
      readonly isAvailable: boolean
      readonly isTerminating: boolean
    }[]
  }[]
  readonly next: RolloutStep
}

/** What its controller does next. */
export type RolloutStep =
  | { readonly type: 'done' }
  | { readonly type: 'paused' }
  | {
      readonly type: 'scale'
      readonly changes: readonly { readonly name: string; readonly from: number; readonly to: number }[]
    }
  | { readonly type: 'replace'; readonly create: readonly string[]; readonly delete: readonly string[] }
  /** Nothing, until these pods are available or gone. */
  | {
      readonly type: 'wait'
      readonly until: 'available' | 'gone'
      readonly pods: readonly WaitedFor[]
      /** Why pods cannot even be created, or ''. */
      readonly failure: string
    }
  /** Nothing, until somebody deletes these pods. */
  | { readonly type: 'by-hand'; readonly pods: readonly WaitedFor[] }

export type WaitedFor = {
  readonly uid: string
  readonly name: string
  /** It is ready, and counts as available from then on. */
  readonly availableAtMs?: number
}

/** What a node's silence leads to, step by step, and when. */
export type NodeWorkings = {
  readonly type: 'node'
  readonly ready: 'True' | 'False' | 'Unknown'
  readonly readySinceMs: number
  /** When its kubelet last renewed its Lease; absent: longer ago than is remembered. */
  readonly renewedAtMs?: number
  /** Without another renewal it counts as lost between these moments: the controller does not look all the time. */
  readonly lostFromMs?: number
  readonly lostByMs?: number
  /** So much silence the controller puts up with, and so often it looks. */
  readonly graceSeconds: number
  readonly lookSeconds: number
  /** Whether a kube-controller-manager leads: nobody else looks, taints and evicts. */
  readonly isWatched: boolean
  /** Those that it has for its silence or its cordon, and others that a pod has to tolerate. */
  readonly taints: readonly { readonly taint: string; readonly atMs?: number }[]
  /** Why its pods are not to leave though it is lost: too many other nodes are lost too. */
  readonly heldBack?: { readonly silent: number; readonly nodes: number }
  readonly pods: readonly {
    readonly uid: string
    readonly name: string
    readonly namespace: string
    readonly fate: PodFate
  }[]
}

export type WalkthroughKind = 'pod' | 'rollout' | 'deletion' | 'request' | 'node-failure'

export type WalkthroughStepKey =
  | 'send'
  | 'admit'
  | 'store'
  | 'create-replica-set'
  | 'create-job'
  | 'create-pod'
  | 'schedule'
  | 'unschedulable'
  | 'bind'
  | 'kubelet'
  | 'pull'
  | 'image-present'
  | 'init'
  | 'start'
  | 'ready'
  | 'finished'
  | 'warning'
  | 'new-replica-set'
  | 'scale-up'
  | 'new-pod-ready'
  | 'scale-down'
  | 'repeat'
  | 'rollout-complete'
  | 'send-delete'
  | 'terminating'
  | 'endpoint-removed'
  | 'stop'
  | 'removed'
  | 'not-replaced'
  | 'replace'
  | 'dns-query'
  | 'dns-response'
  | 'connect'
  | 'connect-outside'
  | 'endpoints'
  | 'route'
  | 'respond'
  | 'no-endpoints'
  | 'request-failed'
  | 'node-off'
  | 'node-partitioned'
  | 'node-kubelet-down'
  | 'heartbeats-stop'
  | 'not-ready'
  | 'taint'
  | 'evict'
  | 'stranded'
  | 'node-restored'

/** `key` selects a sentence in the reader's language, and `values` go into it. */
export type WalkthroughStep = {
  readonly key: WalkthroughStepKey
  readonly values: Fact['values']
  readonly record: number
  readonly atMs: number
  /** Component IDs, in the order in which information flows. */
  readonly path: readonly string[]
  /** `component:ID`, `object:UID` and `machine:NAME`. */
  readonly spotlight: readonly string[]
}

/** `id` is the trace record of the input that started the list. */
type WalkthroughTitle = { readonly id: number; readonly kind: WalkthroughKind; readonly subject: string }

export type WalkthroughView = {
  /** Oldest first. */
  readonly lists: readonly WalkthroughTitle[]
  readonly current?: WalkthroughTitle & {
    readonly steps: readonly WalkthroughStep[]
    /** -1 before the first step. */
    readonly index: number
    readonly isDone: boolean
    /** Whether the step at `index` still describes what the diagram shows. */
    readonly isActive: boolean
    readonly isSpotlit: boolean
  }
  /** The last input is expected to start a list. */
  readonly isStarting: boolean
  readonly outages: readonly NodeOutage[]
}

export type WalkthroughMove =
  /** With `orMessage`, moves by one message where no list applies. */
  | { readonly type: 'next' | 'back'; readonly orMessage?: boolean }
  | { readonly type: 'go'; readonly list: number; readonly index: number }
  /** Runs to the end of a node's countdown. */
  | { readonly type: 'skip-wait'; readonly node: string }
  /** Auto speed holds the steps of the next command, as it does those of Apply. */
  | { readonly type: 'pace-next-command' }

/** A node whose kubelet no longer reaches the API server. */
export type NodeOutage = {
  readonly node: string
  /** The real state of the machine. Its containers keep running unless it is `off`. */
  readonly actual: 'off' | 'partitioned' | 'kubelet-down'
  /** The STATUS that `kubectl get nodes` prints. */
  readonly reported: 'Ready' | 'NotReady'
  /** The control plane's next reaction, due by `atMs`. Absent when none is scheduled. */
  readonly next?: { readonly type: 'not-ready' | 'eviction'; readonly atMs: number }
}

export type PodFate =
  | { readonly type: 'stays'; readonly why: 'daemon' | 'static' | 'tolerates' }
  /** So long after the taint that has pods leave; `atMs` once the node has it. */
  | { readonly type: 'leaves'; readonly afterSeconds: number; readonly atMs?: number }
  /** Deleted; it is there until its kubelet says that it has ended. */
  | { readonly type: 'leaving' }

/** How a Service finds who is behind it, and what a node does with its packets. */
export type ServiceWorkings = {
  readonly type: 'service'
  /** Who says what is behind it: its selector, a person who writes EndpointSlices, or a name outside. */
  readonly way: 'selector' | 'by-hand' | 'external-name'
  readonly isHeadless: boolean
  /** `app=web`. */
  readonly selector: readonly string[]
  /** Those that the selector matches. */
  readonly pods: readonly {
    readonly uid: string
    readonly name: string
    readonly ip: string
    readonly state: 'ready' | 'not-ready' | 'no-address' | 'terminating' | 'ended'
  }[]
  readonly slices: readonly {
    readonly uid: string
    readonly name: string
    readonly ready: number
    readonly notReady: number
  }[]
  readonly ports: readonly {
    /** Of the Service: `http 80/TCP`. */
    readonly port: string
    readonly targetPort: string
    /** The numbers that the target port is on the pods; a name may be another on each. */
    readonly numbers: readonly number[]
  }[]
  readonly trouble?: ServiceTrouble
  /** What kube-proxy makes of it, as `iptables-save` prints it, with the nodes that have it so. */
  readonly rules: readonly { readonly nodes: readonly string[]; readonly lines: readonly string[] }[]
}

/** Why nobody answers, and what to type against it, which was tried: '' when no command helps. */
export type ServiceTrouble = {
  readonly fix: string
} /** No pod has the labels; `has` is what the most similar ones have. */ & (
  | { readonly type: 'no-match'; readonly has: string }
  /** No container has a port of that name; `has` are those that there are. */
  | { readonly type: 'no-port'; readonly port: string; readonly has: string }
  | { readonly type: 'none-ready' }
  /** Containers name other ports than the one that packets are sent to. */
  | { readonly type: 'other-port'; readonly port: string; readonly has: string }
)

/** What `kubectl apply` makes of an object, field by field. */
export type MergeView = {
  /** Who merges: kubectl, with what was applied last, or the API server, by who owns which field. */
  readonly way: 'client' | 'server'
  readonly kind: string
  readonly name: string
  /** `next`: nothing was sent; it is what applying the last file again would do. */
  readonly outcome: 'applied' | 'dry-run' | 'refused' | 'next'
  /** As the fields of the object know who applies. */
  readonly manager: string
  /** Fields of the status and those that name the object are left out. */
  readonly fields: readonly MergedField[]
}

export type MergedField = {
  /** `spec.template.spec.containers[name="web"].image`, and the last step of it. */
  readonly path: string
  readonly name: string
  readonly fate: MergeFate
  /** Values as YAML writes them in one line; absent where there is none. */
  readonly applied?: string
  readonly live?: string
  readonly wanted?: string
  readonly result?: string
  /** Who else owned it before: `kubectl-edit`, `kubectl (scale)`. */
  readonly owners: readonly string[]
}

export type MergeFate =
  /** In the file, and another than it was, or new. */
  | 'added'
  | 'changed'
  /** It had been applied and is not in the file any more. */
  | 'removed'
  /** Somebody else owns it: the server refuses. */
  | 'conflict'
  /** Not in the file, but somebody else's. */
  | 'kept'
  /** Not in the file, and filled in by the API server. */
  | 'default'
  | 'same'
