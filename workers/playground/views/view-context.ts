// What a view's query may read: the projection at the time shown, and the trace before it. Never the live simulation, so
// that a view is the same whether its moment is played or rewound to.

import { hasRestartedAgain } from '#common/states/has-restarted-again.ts'
import { summarizeNode } from '#common/states/summarize-node.ts'
import { controllerOf, type KubeObject, keyOf, parseApiVersion } from '../../apimachinery/object.ts'
import { isPodReady } from '../../apis/core/pod/conditions.ts'
import type { Node, Pod } from '../../apis/core/types.ts'
import type { NodeSummary } from '../../contract/node-summary.ts'
import type { ObjectName } from '../../contract/view-models/object-name.ts'
import type { PodSummary } from '../../contract/view-models/pod-summary.ts'
import type { ObjectView } from '../../contract/views.ts'
import { epochMs } from '../../simulation/process-host.ts'
import type { TraceRecord } from '../../simulation/trace.ts'
import type { PodLog } from '../effects/pod-log.ts'
import type { RequestLog } from '../effects/request-log.ts'
import type { KnownObject } from '../known-object.ts'
import { viewObject } from '../projection/object-view.ts'
import { viewOldConfig } from '../projection/old-config.ts'
import { podReason } from '../projection/pod-reason.ts'
import type { Projector } from '../projection/projector.ts'
import type { ViewState } from '../projection/view-state.ts'
import { listedKind } from '../references/listed-kind.ts'

/** A known object never changes, and table cells are costly. */
const podViews = new WeakMap<KnownObject, ObjectView>()

export class ViewContext {
  readonly projector: Projector
  readonly viewState: ViewState
  readonly atMs: number
  /** The exception: it also reads live containers, for what they already held at the time shown. */
  readonly podLog: PodLog | undefined
  /** The user's requests in the whole run. It outlasts the history. */
  requestLog: RequestLog | undefined
  readonly #byKind = new Map<string, KubeObject[]>()
  /** By the name of their machine. */
  #nodes: ReadonlyMap<string, Node> | undefined

  constructor(projector: Projector, atMs: number, viewState: ViewState = projector.shown, podLog?: PodLog) {
    this.podLog = podLog
    this.projector = projector
    this.viewState = viewState
    this.atMs = atMs
  }

  /** In order of creation. */
  list<T extends KubeObject = KubeObject>(kind: string, namespace?: string): readonly T[] {
    if (this.#byKind.size === 0)
      for (const { object } of this.viewState.objects.values()) {
        const { kind: own = '', apiVersion = '' } = object
        const listed = apiVersion.includes('.') ? listedKind(own, parseApiVersion(apiVersion).group) : own
        const objects = this.#byKind.get(listed) ?? []
        if (objects.push(object) === 1) this.#byKind.set(listed, objects)
      }
    const all = (this.#byKind.get(kind) ?? []) as T[]
    return namespace === undefined ? all : all.filter(({ metadata }) => metadata.namespace === namespace)
  }

  /** `subject` is `NAMESPACE/NAME`, or a name that is looked for in `default` first. Earlier kinds win. */
  find<T extends KubeObject = KubeObject>(kinds: readonly string[], subject: string): T | undefined {
    const [name, namespace] = subject.split('/').reverse()
    const named = kinds.flatMap((kind) => this.list<T>(kind, namespace)).filter((one) => one.metadata.name === name)
    return named.find(({ metadata }) => metadata.namespace === 'default') ?? named[0]
  }

  ownedBy<T extends KubeObject = KubeObject>(kind: string, { metadata }: KubeObject): readonly T[] {
    return this.list<T>(kind).filter((one) => controllerOf(one)?.uid === metadata.uid)
  }

  /** While a load reaches the workload, and its image has no known cost. */
  assumedCpuMs(workload: KubeObject): number | undefined {
    return this.viewState.entry?.assumedCosts?.find((one) => one.workload === keyOf(workload))?.cpuMs
  }

  /** The trace records of the last `spanMs`, newest first. */
  *recent(spanMs: number): Generator<TraceRecord> {
    for (const record of this.projector.history.backwards(this.atMs)) {
      if (record.atMs < this.atMs - spanMs) return
      yield record
    }
  }

  /** `name` is that of a Node or of its machine. */
  nodeSummary(name: string): NodeSummary {
    const { machines, components, renamed } = this.viewState
    const machineOf = (node: string): string => renamed.get(node) ?? node
    const machine = machineOf(name)
    this.#nodes ??= new Map(this.list<Node>('Node').map((one) => [machineOf(one.metadata.name), one]))
    const node = this.#nodes.get(machine)
    const isReady = node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
    return summarizeNode(
      name,
      machines.get(machine),
      components.get(`${machine}/kubelet`),
      node && {
        uid: node.metadata.uid ?? '',
        ready: isReady ? 'True' : 'False',
        unschedulable: node.spec?.unschedulable === true,
      },
      this.atMs,
    )
  }

  podSummary(pod: Pod): PodSummary {
    const name = nameOf(pod)
    const known = this.viewState.objects.get(name.uid) as KnownObject
    const view = podViews.get(known) ?? viewObject(known, this.projector.kinds, this.viewState.endpoints)
    podViews.set(known, view)
    const { look = 'unknown', status = '', node = '', ip = '', restarts = 0 } = view.pod ?? {}
    const machine = this.viewState.renamed.get(node) ?? node
    const sandbox = this.viewState.sandboxes.get(`${machine}/${name.uid}`)
    const response = this.podLog?.responseAt(name.uid, this.atMs, lastRestartMs(pod))
    const why = podReason(pod, this.viewState.podEvidence.get(name.uid))
    return {
      ...name,
      root: view.root,
      labels: view.labels,
      ...(why && why !== 'queued' && { why }),
      ...viewOldConfig(pod, this.viewState.objects),
      look,
      status,
      node,
      ip,
      restarts,
      ...(hasRestartedAgain(view.pod, this.atMs) && { hasRestartedAgain: true }),
      ...(this.viewState.machines.get(machine)?.on === false && { isOff: true }),
      ...(sandbox && { actual: sandbox.containers }),
      isPulling: sandbox?.pull !== undefined,
      isReady: isPodReady(pod),
      ...(response && { response }),
      ...(view.goneAtMs !== undefined && { goneAtMs: view.goneAtMs }),
    }
  }
}

/** What a pod said before one of its containers restarted may no longer hold. */
function lastRestartMs({ status }: Pod): number {
  const starts = (status?.containerStatuses ?? []).flatMap(
    ({ restartCount, state }) => (restartCount > 0 && state?.running?.startedAt) || [],
  )
  return Math.max(0, ...starts.map((timestamp) => Date.parse(timestamp) - epochMs))
}

export function nameOf({ kind = '', metadata: { uid = '', namespace = '', name } }: KubeObject): ObjectName {
  return { uid, kind, namespace, name }
}
