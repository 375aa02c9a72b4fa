// Stories, which the page lists as steps, and node outages.
import type { Fact } from './causes.ts'
import type { MessageView } from './views.ts'

/** The kinds that have a button to start them. A `request` goes to the Service that is its subject. */
export type ScenarioKind = 'pod' | 'rollout' | 'deletion' | 'request' | 'node-failure'
/**
 * A `pod-request` involves no Service, and a `lookup` fails before any connection. Any other action is a `change`, and
 * what nobody typed is an `event`.
 */
export type WalkthroughKind = ScenarioKind | 'pod-request' | 'lookup' | 'change' | 'event'

/** What a kernel does with a request's first packet. From `hop-policy-deny` on, it goes no further. */
export type HopStepKey =
  `hop-${'rule' | 'dnat' | 'snat' | 'route' | 'tunnel' | 'bridge' | 'policy-allow' | 'policy-deny' | 'rule-drop' | 'rule-reject' | 'no-route' | 'no-host' | 'unknown-address' | 'link-down' | 'forwarding-off' | 'routing-loop' | 'no-listener' | 'other-address' | 'reply-bridged' | 'reply-dropped' | 'no-return-route'}`

/** What an actor does outside the named walkthroughs. */
export type ActKey =
  | 'create'
  | 'update'
  | 'label'
  | 'delete'
  | 'deleting'
  | 'finalize'
  | 'cordon'
  | 'uncordon'
  | 'set-taint'
  | 'request'
  | 'forbidden'
  | 'unauthenticated'
  | 'rejected'
  | 'dry-run'
  | 'client-error'
  | 'webhook'
  | 'direct-bind'
  | 'apply-all'
  | 'init-done'
  | 'pre-stop'
  | 'killed'
  | 'default-class'
  | 'unreachable'
  | 'eviction-refused'
  | 'shrink'
  | 'roll-back'
  | 'autoscale'
  | 'collect'
  | 'purge'
  | 'adopt'
  | 'orphan'
  | 'release'
  | 'mirror-pod'
  | 'retry-pod'
  | 'delete-pod'
  | 'evicted'
  | 'taint-evict'
  | 'preempt'
  | 'collect-pod'
  | 'kubelet-evict'
  | 'exited'
  | 'oom-killed'
  | 'restart'
  | 'redefined'
  | 'back-off'
  | 'probe-failed'
  | 'refresh-volume'
  | 'find-config'
  | 'annotate'
  | 'find-endpoints'
  | 'endpoint-added'
  | 'proxy-rules'
  | 'load-balancer'
  | 'create-claim'
  | 'provision'
  | 'bind-claim'
  | 'release-volume'
  | 'reclaim'
  | 'machine'
  | 'slow-link'
  | 'component-stopped'
  | 'component-started'
  | 'register'
  | 'node-ready'

/** Where an object stands at the end of a story. */
export type ResultKey =
  | 'pod-running'
  | 'pod-waiting'
  | 'pod-unaffected'
  | 'workload-ready'
  | 'workload-waiting'
  | 'rollout-waiting'
  | 'partly-updated'
  | 'paused'
  | 'pods-unchanged'
  | 'job-running'
  | 'job-retrying'
  | 'job-complete'
  | 'job-failed'
  | 'suspended'
  | 'cron-waiting'
  | 'cordoned'
  | 'drained'
  | 'drain-blocked'
  | 'tainted'
  | 'no-pod-moves'
  | 'node-in-service'
  | 'node-unready'
  | 'node-down'
  | 'no-control-plane'
  | 'service-ready'
  | 'service-empty'
  | 'service-alias'
  | 'ingress'
  | 'network-policy'
  | 'config-used'
  | 'config-changed'
  | 'claim-bound'
  | 'claim-pending'
  | 'volume'
  | 'role'
  | 'binding'
  | 'budget'
  | 'quota'
  | 'autoscaler'
  | 'autoscaler-waiting'
  | 'signing'
  | 'stored'
  | 'storage-class'
  | 'webhook-configuration'
  | 'workloads-ready'
  | 'still-terminating'
  | 'gone'
  | 'recreated'
  | 'no-change'
  | 'unanswered'
  | 'superseded'

/** What a pod or a workload waits for. */
export type Obstacle =
  | 'gated'
  | 'unscheduled'
  | 'unschedulable'
  | 'node-down'
  | 'image'
  | 'config'
  | 'crashing'
  | 'out-of-memory'
  | 'exited'
  | 'init'
  | 'probe'
  | 'starting'
  | 'refused'
  | 'claim'
  | 'storage-class'
  | 'predecessor'
  | 'missing'
  | 'no-controller'

export type WalkthroughStepKey =
  | ActKey
  | ResultKey
  | HopStepKey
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
  | 'connect-direct'
  | 'connect-local'
  | 'dns-failed'
  | 'deliver'
  | 'connected'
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

/** `key` selects a translatable sentence, and `values` fill its placeholders. */
export type WalkthroughStep = {
  readonly key: WalkthroughStepKey
  readonly values: Fact['values']
  readonly record: number
  readonly atMs: number
  /** Component IDs, in the order in which information flows. */
  readonly path: readonly string[]
  /** `component:ID`, `object:UID` and `machine:NAME`: everything that the sentence names. */
  readonly spotlight: readonly string[]
  /** The message with which the actor did it. */
  readonly message?: MessageView
  /** The story ended here. One that was waiting for something can continue later. */
  readonly isResult?: boolean
}

/** `id` is the trace record that started the story: for an action's first story, its input. */
type WalkthroughTitle = { readonly id: number; readonly kind: WalkthroughKind; readonly subject: string }

/** An input that applied several workloads; the map shows its outcome. `namespaces` are those of the workloads. */
export type AppliedApplication = { readonly id: number; readonly namespaces: readonly string[] }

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
    /** The step at `index` no longer holds at the time shown. */
    readonly isStale: boolean
    /** Auto speed holds its steps, until it is skipped. */
    readonly isPaced: boolean
    readonly isSpotlit: boolean
    /** Auto speed has stopped time at this step. */
    readonly isHeld: boolean
    /** Not started by a button, such as Apply. */
    readonly isTyped: boolean
  }
  /** The last input is expected to start a list. */
  readonly isStarting: boolean
  readonly outages: readonly NodeOutage[]
  /** The latest one, until a later input starts a list. */
  readonly application?: AppliedApplication
}

export type WalkthroughMove =
  /** With `orMessage`, moves by one message where no list applies. */
  | { readonly type: 'next' | 'back'; readonly orMessage?: boolean }
  | { readonly type: 'go'; readonly list: number; readonly index: number }
  /** Runs to the end of a node's countdown. */
  | { readonly type: 'skip-wait'; readonly node: string }
  /** Sets how long Auto speed holds this step, in wall-clock time. With Infinity it waits for a move or an input. */
  | { readonly type: 'hold'; readonly list: number; readonly index: number; readonly ms: number }
  /** Shows the present, and holds no more steps of the stories so far. */
  | { readonly type: 'skip' }
  /** The next command is that of a button which starts this walkthrough. */
  | { readonly type: 'expect'; readonly kind: ScenarioKind }
  /** Auto speed also slows down for the messages of commands that only read. */
  | { readonly type: 'pace-commands'; readonly isOn: boolean }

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
  /** Evicted `afterSeconds` after the node gets a NoExecute taint. `atMs` is set once the node has the taint. */
  | { readonly type: 'leaves'; readonly afterSeconds: number; readonly atMs?: number }
  /** Terminating. The pod remains until its kubelet confirms that it has stopped. */
  | { readonly type: 'leaving' }
