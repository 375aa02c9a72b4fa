// Folds the trace into the live view state, keeps the history, and produces the changes for each frame.
//
// The page sees either the live state or a past one. Switching between them sends their difference, so applying every
// frame always leaves the page with the state that is shown.

import { deepEqual } from '../../apimachinery/deep-equal.ts'
import type { Fault } from '../../contract/fault.ts'
import type { Frame } from '../../contract/frame.ts'
import type { NoEffect } from '../../contract/no-effect.ts'
import type { Runaway } from '../../contract/runaway.ts'
import type { Topology } from '../../contract/topology.ts'
import type { ComponentView, MachineView, MessageView, ObjectView, TraceLine } from '../../contract/views.ts'
import type { MessageRecord, Trace, TraceRecord } from '../../simulation/trace.ts'
import { CauseArchive } from '../explain/causes/cause-archive.ts'
import { InferredCauses } from '../explain/causes/inferred-causes.ts'
import { isChange } from '../explain/causes/is-change.ts'
import { RecordRoots } from '../explain/causes/record-roots.ts'
import type { KnownObject } from '../known-object.ts'
import { noEffectFilter } from '../no-effect-filter.ts'
import { History } from '../playback/history.ts'
import { Landmarks } from '../playback/landmarks.ts'
import type { Tale } from '../playback/pacer.ts'
import { watchRunaways } from '../runaways.ts'
import { Changes, isReported } from './changes.ts'
import { noDeletedPods } from './deleted-pods.ts'
import { EndNames, isComponent } from './end-names.ts'
import { isBallot, messageView, screenMsOf } from './message-view.ts'
import { ObjectLinks } from './object-links.ts'
import { viewObject, wording } from './object-view.ts'
import { originOf } from './origin-of.ts'
import { withPlacement } from './placement-view.ts'
import { type ShownKind, ShownKinds } from './shown-kinds.ts'
import { traceLine } from './trace-line.ts'
import { viewEntry } from './traffic-entry.ts'
import { ViewState } from './view-state.ts'
import { addDifference } from './view-state-difference.ts'

/** The limits per frame. Beyond them, only the newest are sent. */
const maxMessages = 400
const maxTraceLines = 300
const noTale: Tale = { arrivesAtMs: Number.NEGATIVE_INFINITY, tookMs: 0, screenMs: 1 }

type FrameChanges = Pick<
  Frame,
  | 'machines'
  | 'removedMachines'
  | 'components'
  | 'removedComponents'
  | 'objects'
  | 'removedObjects'
  | 'sandboxes'
  | 'removedSandboxes'
  | 'podSlots'
  | 'removedPodSlots'
  | 'colours'
  | 'messages'
  | 'trace'
  | 'traceFallenOut'
  | 'noEffect'
  | 'runaways'
  | 'entry'
  | 'deletedPods'
>

const noChanges: Omit<FrameChanges, 'traceFallenOut'> = {
  machines: [],
  removedMachines: [],
  components: [],
  removedComponents: [],
  objects: [],
  removedObjects: [],
  sandboxes: [],
  removedSandboxes: [],
  podSlots: [],
  removedPodSlots: [],
  colours: [],
  messages: [],
  trace: [],
}

export class Projector {
  readonly kinds = new ShownKinds()
  readonly names = new EndNames()
  readonly archive: CauseArchive
  readonly history: History
  readonly landmarks = new Landmarks()
  /** False while the run opens: what a replay reports was shown when it first happened. */
  showsNoEffect = false
  readonly #filterNoEffect = noEffectFilter()
  readonly #noEffect: NoEffect[] = []
  #changedRunaways: readonly Runaway[] | undefined
  readonly #trace: Trace
  readonly #inferredCauses = new InferredCauses()
  readonly #roots = new RecordRoots()
  #controlPlane: string
  readonly #live: ViewState
  /** The view state that the page sees: the live one, or a past one. */
  #shown: ViewState
  readonly #changes = new Changes()
  #sent: Required<Pick<Frame, 'entry' | 'deletedPods'>> & { readonly report?: unknown } = {
    entry: null,
    deletedPods: noDeletedPods.pods,
  }
  readonly #links = new ObjectLinks()
  /** The arrival times of recent messages. Pruned whenever the list has doubled. */
  #arrivals: number[] = []
  #maxArrivals = maxMessages
  /** The latest user-caused message. */
  #tale: Tale = noTale
  /** Takes the changes of the live state while another one is shown. */
  readonly #unshown = new Changes()

  /** The time of the checkpoint that the run was opened from, or 0. */
  readonly startMs: number

  constructor(trace: Trace, topology: Topology, startMs = 0, firstShownMs: number = startMs) {
    this.startMs = startMs
    this.#trace = trace
    this.archive = new CauseArchive(trace)
    this.#controlPlane = topology.machines.find(({ role }) => role === 'control-plane')?.name ?? ''
    this.#live = ViewState.of(topology)
    this.#shown = this.#live
    this.history = new History(this.#live, undefined, startMs, firstShownMs)
    for (const name of this.#live.machines.keys()) this.#changes.machines.add(name)
    trace.subscribe((record) => this.#see(record))
    watchRunaways(this.#trace, (runaways) => {
      this.#changedRunaways = runaways
    })
  }

  /** What led up to this time is not shown. For a shared cluster, that is how it was staged. */
  beginAt(atMs: number): void {
    this.history.beginMs = atMs
    if (atMs > 0) this.landmarks.dropUntil(atMs)
  }

  /** The arrival time and latency of the latest user-caused message. */
  get tale(): Tale {
    return this.#tale
  }

  /** The arrival times of the messages in flight. */
  arrivalsAfter(nowMs: number): number[] {
    return this.#arrivals.filter((atMs) => atMs > nowMs)
  }

  /** The projection at the time shown. */
  get shown(): ViewState {
    return this.#shown
  }

  get objects(): ReadonlyMap<string, KnownObject> {
    return this.#shown.objects
  }

  /** The live objects, even while the past is shown. */
  get live(): ReadonlyMap<string, KnownObject> {
    return this.#live.objects
  }

  get standInImages(): ViewState['standInImages'] {
    return this.#live.standInImages
  }

  get machines(): ReadonlyMap<string, MachineView> {
    return this.#shown.machines
  }

  machine(name: string): MachineView | undefined {
    return this.#shown.machines.get(name)
  }

  component(id: string): ComponentView | undefined {
    return this.#shown.components.get(id)
  }

  /** Id of the first API server. */
  get apiServer(): string {
    return `${this.#controlPlane}/kube-apiserver`
  }

  /** A record's cause, or else its inferred cause, or 0. */
  causeOf({ id, cause }: TraceRecord): number {
    return cause || this.#inferredCauses.causeOf(id)
  }

  rootOf(record: number): number {
    return this.#roots.of(record)
  }

  line(record: TraceRecord): TraceLine {
    return traceLine(record, this.#roots.of(record.id), this.names)
  }

  /** Resends all objects of a kind in the next frame, after its table columns have been loaded. */
  resend({ group, kind }: ShownKind): void {
    for (const [uid, known] of this.#shown.objects)
      if (known.object.kind === kind && known.group === group && isReported(known)) this.#changes.objects.add(uid)
  }

  /** Switches to the view state at a past time. With `keepsPace`, Auto speed stays fast, as after any action. */
  showPast(atMs: number, keepsPace = false): void {
    this.#show(this.history.at(atMs))
    this.#tale = keepsPace ? { ...noTale, arrivesAtMs: atMs } : noTale
  }

  /** Keeps showing the state as it is now, while the live one goes on. */
  freezeShown(): void {
    this.#shown = new ViewState(this.#live)
  }

  /** After a jump in time, sends only the messages that are in flight at `atMs`. */
  sendInFlight(atMs: number): void {
    this.#changes.messages = this.history.underWayAt(atMs)
  }

  /** Drops the pending messages, when time runs too fast for them to be seen. */
  dropMessages(): void {
    this.#changes.messages = []
  }

  /** Advances the shown past to `untilMs`, or to the end of the instant in which `isDone`. Returns the time reached. */
  goOn(afterMs: number, untilMs: number, isDone: () => boolean = () => false): number {
    let doneMs = Number.POSITIVE_INFINITY
    for (const record of this.history.between(afterMs, untilMs)) {
      if (record.atMs > doneMs) return doneMs
      this.#shown.see(record, this.#changes)
      if (record.type === 'message') this.#addMessage(record, this.#roots.of(record.id))
      if (isDone()) doneMs = record.atMs
    }
    return untilMs
  }

  /** Switches back to the live view state. */
  showLive(): void {
    if (this.#shown !== this.#live) this.#show(this.#live)
  }

  #show(viewState: ViewState): void {
    addDifference(this.#changes, this.#shown, viewState)
    this.#shown = viewState
  }

  /** What changed since the last call. */
  takeChanges(): FrameChanges {
    const { machines, components, objects, sandboxes, podSlots, colours, lines } = this.#changes
    const shown = this.#shown
    this.#links.update(objects, shown.objects)
    wording?.addConfigUsers(objects, shown.objects)
    const changed: FrameChanges = {
      ...namesOf('machines', 'removedMachines', machines, shown.machines, (view) => view),
      ...namesOf('components', 'removedComponents', components, shown.components, (view) => view),
      ...namesOf('objects', 'removedObjects', objects, shown.objects, (known) =>
        withPlacement(this.#viewObject(known), known.object, shown.podEvidence),
      ),
      ...namesOf('sandboxes', 'removedSandboxes', sandboxes, shown.sandboxes, (view) => view),
      podSlots: [...podSlots].flatMap((uid) => {
        const slot = shown.podSlots.of(uid)
        return slot ? [{ uid, ...slot }] : []
      }),
      removedPodSlots: [...podSlots].filter((uid) => !shown.podSlots.of(uid)),
      colours: [...colours].flatMap((root) => {
        const colour = shown.colours.get(root)
        return colour === undefined ? [] : [{ root, colour }]
      }),
      ...this.#takeMarks(),
      messages: this.#takeMessages(),
      trace: lines.slice(-maxTraceLines).map((record) => this.line(record)),
      traceFallenOut: this.#trace.fallenOut,
      ...(this.#noEffect.length > 0 && { noEffect: [...this.#noEffect] }),
      ...(this.#changedRunaways && { runaways: this.#changedRunaways }),
    }
    this.dropChanges()
    return changed
  }

  /** Reports nothing. The next `takeChanges` has the views that changed meanwhile, but not the messages, lines and notes. */
  deferChanges(): FrameChanges {
    this.#noEffect.length = 0
    this.#changes.messages = []
    this.#changes.lines = []
    this.#unshown.clear()
    return { ...noChanges, traceFallenOut: this.#trace.fallenOut }
  }

  dropChanges(): void {
    this.#noEffect.length = 0
    this.#changedRunaways = undefined
    this.#changes.clear()
    this.#unshown.clear()
  }

  #takeMarks(): Pick<Frame, 'entry' | 'deletedPods'> {
    const { machines, components, objects } = this.#changes
    const [shown, sent] = [this.#shown, this.#sent]
    const mayDiffer =
      shown.entry !== sent.report ||
      machines.size + objects.size > 0 ||
      [...components].some((id) => id.endsWith('/kube-proxy'))
    const [entry, deletedPods] = [mayDiffer ? viewEntry(shown) : sent.entry, shown.deleted.pods]
    this.#sent = { report: shown.entry, entry, deletedPods }
    return { ...(!deepEqual(entry, sent.entry) && { entry }), ...(deletedPods !== sent.deletedPods && { deletedPods }) }
  }

  #viewObject(known: KnownObject): ObjectView {
    const origin = originOf(known.object, (this.#shown.objects.get(known.root) ?? known).object)
    const own = viewObject(known, this.kinds, this.#shown.endpoints)
    const oldConfig = wording?.viewOldConfig(known.object, this.#shown.objects)
    const view = Object.assign(own, this.#links.of(own.uid), oldConfig, origin ? { origin } : undefined)
    const machine = this.#shown.renamed.get(view.pod?.node ?? view.name)
    if (machine && view.pod) return { ...view, pod: { ...view.pod, node: machine } }
    return machine && view.node ? { ...view, node: { ...view.node, machine } } : view
  }

  #takeMessages(): MessageView[] {
    return this.#changes.messages
      .slice(-maxMessages)
      .map((record) => messageView(record, this.#roots.of(record.id), this.names))
  }

  #see(record: TraceRecord): void {
    const silent = this.#inferredCauses.see(record)
    const root = this.#roots.add(record, silent || record.cause)
    if (root !== 0 && record.type !== 'state') this.archive.keep(record)
    else if (isChange(record)) this.archive.keepChain(record)
    this.history.add(record, this.#live)
    this.landmarks.see(record)
    const isShown = this.#shown === this.#live
    this.#live.see(record, isShown ? this.#changes : this.#unshown)
    // minikube and kind can replace their control plane node.
    if (record.type === 'topology' && this.#live.machines.get(record.machine)?.tool) this.#controlPlane = record.machine
    const noEffect = this.#filterNoEffect(record)
    if (noEffect && this.showsNoEffect) this.#noEffect.push(noEffect)
    if (record.type === 'decision' && record.decision === 'topology-suggested' && this.showsNoEffect)
      this.#noEffect.push(record.detail as NoEffect)
    // These happen while a run opens.
    if (record.type === 'decision' && record.decision === 'program-interrupted')
      this.#noEffect.push(record.detail as NoEffect)
    switch (record.type) {
      case 'message':
        if (record.part === 'request' || record.part === 'refused' || isBallot(record)) this.#addLine(record)
        return isShown ? this.#addMessage(record, root) : undefined
      case 'state':
        return
      case 'process':
        if (isComponent(record.program)) this.#addLine(record)
        return
      case 'write':
        if (record.ref.kind === 'CustomResourceDefinition') this.kinds.define(record.object as never)
        return this.#addLine(record)
      case 'runtime':
        this.names.seeRuntime(record)
        return this.#addLine(record)
      case 'machine':
      case 'topology':
      case 'decision':
      case 'lost':
      case 'link':
        return this.#addLine(record)
      case 'input':
        // New traffic is watched in real time, unless an earlier action has further effects.
        if (record.input === 'chaos' && (record.detail as Fault).type === 'traffic') this.#tale = noTale
        return this.#addLine(record)
    }
  }

  #addMessage(record: TraceRecord & MessageRecord, root: number): void {
    const changes = this.#changes
    changes.messages.push(record)
    // Drop the older half, so that messages do not pile up between frames when they outpace the page.
    if (changes.messages.length > 2 * maxMessages) changes.messages = changes.messages.slice(-maxMessages)
    if (!Number.isFinite(record.arrivesAtMs)) return
    this.#addArrival(record)
    const screenMs = root === 0 ? 0 : screenMsOf(record)
    if (screenMs === 0) return
    const { sentAtMs, arrivesAtMs } = record
    this.#tale = { arrivesAtMs, tookMs: arrivesAtMs - sentAtMs, screenMs }
  }

  #addArrival({ sentAtMs, arrivesAtMs }: MessageRecord): void {
    if (this.#arrivals.push(arrivesAtMs) <= this.#maxArrivals) return
    this.#arrivals = this.arrivalsAfter(sentAtMs)
    this.#maxArrivals = maxMessages + 2 * this.#arrivals.length
  }

  #addLine(record: TraceRecord): void {
    const changes = this.#changes
    changes.lines.push(record)
    if (changes.lines.length > 2 * maxTraceLines) changes.lines = changes.lines.slice(-maxTraceLines)
  }
}

/** Splits the changed keys into the views of those that exist and the keys of those that were removed. */
function namesOf<There extends string, Gone extends string, Known, View>(
  there: There,
  gone: Gone,
  changed: ReadonlySet<string>,
  known: ReadonlyMap<string, Known>,
  view: (value: Known) => View,
): Record<There, View[]> & Record<Gone, string[]> {
  const views: View[] = []
  const names: string[] = []
  for (const name of changed) {
    const value = known.get(name)
    if (value === undefined) names.push(name)
    else views.push(view(value))
  }
  return { [there]: views, [gone]: names } as Record<There, View[]> & Record<Gone, string[]>
}
