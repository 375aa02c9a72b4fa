// The view state: what the page shows at one moment. It is a pure fold over the trace, so it is the same whether that
// moment was played, stepped or scrubbed to. It knows nothing of the page, and keeps no history.

import { deepEqual } from '../../apimachinery/deep-equal.ts'
import { type KubeObject, keyOf } from '../../apimachinery/object.ts'
import type { Event, Node, Pod } from '../../apis/core/types.ts'
import { type RuleReport, type RuleSource, rulesTopic } from '../../apis/discovery/rule-report.ts'
import type { Fault } from '../../contract/fault.ts'
import type { SchedulingView } from '../../contract/scheduling.ts'
import type { MachineRole, Topology, TopologyMachine } from '../../contract/topology.ts'
import type { ContainerProcess } from '../../contract/view-models/node.ts'
import type { ComponentView, MachineSetup, MachineView, SandboxView } from '../../contract/views.ts'
import { type AutoscalerReport, autoscalerTopic } from '../../protocols/autoscaler-report.ts'
import { type ImageReport, imagesTopic } from '../../protocols/image-report.ts'
import type { ManifestReport } from '../../protocols/manifest-report.ts'
import { type StaticPodReport, staticPodsTopic } from '../../protocols/static-pod-report.ts'
import type { TraceRecord } from '../../simulation/trace.ts'
import type { KnownObject } from '../known-object.ts'
import { type EntryReport, entrySource, type Overload } from '../traffic/entry-report.ts'
import type { Changes } from './changes.ts'
import { nextCrashes } from './crashes.ts'
import { type DeletedPods, nextDeletedPods, noDeletedPods } from './deleted-pods.ts'
import { isComponent, isOneShot } from './end-names.ts'
import { formerOwnersOf } from './former-owners.ts'
import { nextEdit } from './next-edit.ts'
import { commonRejection } from './node-rejection.ts'
import { rootOf, wording } from './object-view.ts'
import { isLeaseRenewal } from './origin-of.ts'
import { evidenceOf, type PodEvidence } from './pod-reason.ts'
import { PodSlots } from './pod-slots.ts'
import { isObsolete, nextSandbox } from './sandbox-view.ts'
import { ServiceEndpoints } from './service-endpoints.ts'

/** The number of owner colors, after which they repeat. */
const colourCount = 11
const maxVerdicts = 2_000
const maxManifests = 500

type Write = Extract<TraceRecord, { type: 'write' }>

export class ViewState {
  readonly machines: Map<string, MachineView>
  readonly components: Map<string, ComponentView>
  readonly objects: Map<string, KnownObject>
  /** By `machine/pod uid`, as the runtime knows them. */
  readonly sandboxes: Map<string, SandboxView>
  /** The latest `MachineReport` of each machine. */
  readonly reports: Map<string, unknown>
  /** The files that kubectl applied, by name, oldest first. */
  readonly manifests: Map<string, ManifestReport>
  /** By `Kind/namespace/name`: when a namespace, or an object of a file with rejections, was last deleted. */
  readonly deletions: Map<string, number>
  /** By machine, for as long as its kubelet runs. */
  readonly staticPods: Map<string, StaticPodReport>
  /** The file with the ClusterDescription in effect. */
  clusterDescription: ManifestReport | undefined
  /** The images that run as stand-ins, as pods name them, each with the labels that described it when a container last started from it. */
  readonly standInImages: Map<string, Readonly<Record<string, string>>>
  /** By `machine/store`. */
  readonly imageStores: Map<string, ImageReport>
  readonly verdicts: Map<string, SchedulingView>
  readonly podEvidence: Map<string, PodEvidence>
  readonly endpoints: ServiceEndpoints
  /** uids of Services by `namespace/name`, and of Nodes by machine. */
  readonly services: Map<string, string>
  readonly #nodes: Map<string, string>
  /** The machines of nodes that were registered under another name. */
  readonly renamed: Map<string, string>
  /** The roles that bare machines have while they are in no cluster. */
  readonly #intendedRoles: Map<string, MachineRole>
  readonly podSlots: PodSlots
  /** The colors of root owners by UID, assigned in order of appearance. */
  readonly colours: Map<string, number>
  /** By `Kind/namespace/name`, so that a workload keeps its color when it is created again. */
  readonly #namedColors: Map<string, number>
  /** By machine, and then by Service. They outlive the kube-proxy that wrote them, but not a reboot. */
  readonly rules: Map<string, ReadonlyMap<string, RuleSource | undefined>>
  entry: EntryReport | undefined
  /** By `namespace/name` of a workload. They outlast their load. */
  overloads: Readonly<Record<string, Overload>>
  deleted: DeletedPods

  constructor(from?: ViewState) {
    this.rules = new Map(from?.rules)
    this.entry = from?.entry
    this.overloads = from?.overloads ?? {}
    this.deleted = from?.deleted ?? noDeletedPods
    this.machines = new Map(from?.machines)
    this.components = new Map(from?.components)
    this.objects = new Map(from?.objects)
    this.sandboxes = new Map(from?.sandboxes)
    this.reports = new Map(from?.reports)
    this.clusterDescription = from?.clusterDescription
    this.manifests = new Map(from?.manifests)
    this.deletions = new Map(from?.deletions)
    this.staticPods = new Map(from?.staticPods)
    this.standInImages = new Map(from?.standInImages)
    this.imageStores = new Map(from?.imageStores)
    this.verdicts = new Map(from?.verdicts)
    this.podEvidence = new Map(from?.podEvidence)
    this.endpoints = new ServiceEndpoints(from?.endpoints)
    this.services = new Map(from?.services)
    this.#nodes = new Map(from ? from.#nodes : [])
    this.renamed = new Map(from?.renamed)
    this.#intendedRoles = new Map(from ? from.#intendedRoles : [])
    this.podSlots = new PodSlots(from?.podSlots)
    this.colours = new Map(from?.colours)
    this.#namedColors = new Map(from ? from.#namedColors : [])
  }

  /** The initial state, with all machines powered off. */
  static of(topology: Topology): ViewState {
    const viewState = new ViewState()
    for (const machine of topology.machines)
      viewState.machines.set(machine.name, { ...machine, on: false, partition: 'none', extraLatencyMs: 0 })
    return viewState
  }

  /** The number of entries that a copy holds. */
  get size(): number {
    const { machines, components, objects, sandboxes, podSlots } = this
    return machines.size + components.size + objects.size + sandboxes.size + 2 * podSlots.size
  }

  /** Applies the next record, and adds what it changed to `changes`. */
  see(record: TraceRecord, changes: Changes): void {
    switch (record.type) {
      case 'write':
        return this.#seeWrite(record, changes)
      case 'runtime':
        return this.#seeRuntime(record, changes)
      case 'state':
        return this.#seeState(record, changes)
      case 'process':
        return this.#seeProcess(record, changes)
      case 'machine':
        return this.#seeMachine(record, changes)
      case 'topology':
        return this.#seeTopology(record, changes)
      case 'decision':
        if (record.decision === 'schedule' && record.about)
          this.#seeVerdict(record.about.uid, record.detail as SchedulingView, changes)
        return
      case 'input':
        this.deleted = nextDeletedPods(this.deleted, record)
        if (record.input === 'chaos') this.#seeFault(record.detail as Fault, changes)
        return
      case 'message':
      case 'lost':
      case 'link':
        return
    }
  }

  #seeWrite(record: Write, changes: Changes): void {
    const { uid, kind } = record.ref
    if (isLeaseRenewal(record)) return
    const object = record.object as KubeObject
    wording?.applyDeletionToEdits(record, this.objects, changes.objects)
    this.deleted = nextDeletedPods(this.deleted, record, this.podSlots.of(uid))
    const isGone = record.verb === 'deleted'
    if (isGone) {
      this.objects.delete(uid)
      this.verdicts.delete(uid)
      this.podEvidence.delete(uid)
      if (kind !== 'Event' && !object.metadata.ownerReferences) this.#seeDeletion(kind, object, record.atMs)
    } else this.objects.set(uid, this.#known(record, object))
    if (kind !== 'Event') changes.objects.add(uid)
    else if (!isGone && 'involvedObject' in object)
      this.#addEvidence((object as Event).involvedObject.uid ?? '', evidenceOf(object as Event, record.atMs), changes)
    if (kind === 'Service') setOrDelete(this.services, keyOf(object), uid, isGone)
    if (kind === 'Node') setOrDelete(this.#nodes, this.#machineOf(object as Node), uid, isGone)
    if (kind === 'Pod') this.#placePod(object as Pod, uid, isGone, changes)
    if (kind === 'EndpointSlice') {
      const service = this.services.get(this.endpoints.see(object, isGone))
      if (service !== undefined) changes.objects.add(service)
    }
  }

  #seeDeletion(kind: string, { metadata: { namespace = '', name } }: KubeObject, atMs: number): void {
    const isNamed = (report: ManifestReport): boolean =>
      (kind === 'Namespace' || report.rejections.length > 0) &&
      (report.namespace === name || report.text.includes(name))
    if ([...this.manifests.values()].some(isNamed)) this.deletions.set(`${kind}/${namespace}/${name}`, atMs)
  }

  #machineOf({ metadata: { name }, status }: Node): string {
    if (this.machines.has(name)) return name
    const ip = status?.addresses?.find(({ type }) => type === 'InternalIP')?.address
    const machine = ip && [...this.machines.values()].find(({ address }) => address === ip)
    if (machine) this.renamed.set(name, machine.name)
    return this.renamed.get(name) ?? name
  }

  #known(write: Write, object: KubeObject): KnownObject {
    const {
      id,
      atMs,
      ref: { group, uid },
      resourceVersion,
    } = write
    const before = this.objects.get(uid)
    const edit = nextEdit(before, write)
    const root = rootOf(object, this.objects)
    const known = {
      object,
      record: id,
      firstRecord: before?.firstRecord ?? id,
      atMs,
      group,
      resourceVersion,
      root,
      edit,
      ...wording?.earlierDataOf(before, object, atMs),
      ...(before?.autoscaling && { autoscaling: before.autoscaling }),
    }
    const formerOwners = formerOwnersOf(object, this.objects)
    return formerOwners ? { ...known, formerOwners } : known
  }

  #placePod(pod: Pod, uid: string, isGone: boolean, changes: Changes): void {
    const slot = this.podSlots.of(uid)
    if (isGone) {
      // A pod that is gone from the API keeps its slot while it still runs on the machine.
      if (slot && !(slot.hold !== '' && this.sandboxes.has(`${slot.hold}/${uid}`))) this.#leave(uid, changes)
      return
    }
    const { nodeName = '' } = pod.spec
    const hold = this.renamed.get(nodeName) ?? nodeName
    if (slot?.hold === hold) return
    if (!slot) this.#colour(pod, uid, changes)
    this.#leave(uid, changes)
    this.#adoptStaticPod(pod, uid, hold, changes)
    this.podSlots.enter(uid, hold)
    changes.podSlots.add(uid)
  }

  #colour(pod: Pod, uid: string, changes: Changes): void {
    if (/^(kube-system|local-path-storage)$/.test(pod.metadata.namespace ?? '')) return
    const root = this.objects.get(uid)?.root ?? uid
    if (this.colours.has(root)) return
    // Pods without an owner share a color if they share their labels.
    const { labels } = pod.metadata
    const twin =
      root === uid &&
      labels &&
      [...this.colours].find(([other]) => {
        const object = this.objects.get(other)?.object
        return object?.kind === 'Pod' && deepEqual(object.metadata.labels, labels)
      })
    const { kind, metadata } = this.objects.get(root)?.object ?? pod
    const name = `${kind}/${metadata.namespace}/${metadata.name}`
    const color = twin ? twin[1] : (this.#namedColors.get(name) ?? this.colours.size % colourCount)
    this.colours.set(root, color)
    this.#namedColors.set(name, color)
    changes.colours.add(root)
  }

  #leave(uid: string, changes: Changes): void {
    if (!this.podSlots.of(uid)) return
    for (const moved of this.podSlots.leave(uid)) changes.podSlots.add(moved)
    changes.podSlots.add(uid)
  }

  /** A new mirror pod takes over the sandbox that already runs under its name. */
  #adoptStaticPod(pod: Pod, podUid: string, machine: string, changes: Changes): void {
    if (machine === '' || !this.#isOwnedByNode(pod, machine)) return
    for (const sandbox of this.sandboxes.values()) {
      if (sandbox.machine !== machine || this.objects.has(sandbox.shownAs)) continue
      if (sandbox.podName !== pod.metadata.name || sandbox.namespace !== pod.metadata.namespace) continue
      this.#leave(sandbox.shownAs, changes)
      this.sandboxes.set(sandbox.id, { ...sandbox, shownAs: podUid })
      changes.sandboxes.add(sandbox.id)
    }
  }

  /**
   * Finds a static pod's mirror pod, which has the same name and machine, a UID of its own, and the Node as its owner.
   */
  #mirrorPodOf(machine: string, podName: string, namespace: string): string | undefined {
    return this.podSlots.in(machine).find((uid) => {
      const object = this.objects.get(uid)?.object
      return (
        object?.metadata.name === podName &&
        object.metadata.namespace === namespace &&
        this.#isOwnedByNode(object, machine)
      )
    })
  }

  #isOwnedByNode({ metadata }: KubeObject, machine: string): boolean {
    const node = this.#nodes.get(machine)
    return node !== undefined && (metadata.ownerReferences ?? []).some(({ uid }) => uid === node)
  }

  #seeRuntime(record: Extract<TraceRecord, { type: 'runtime' }>, changes: Changes): void {
    const { machine, pod } = record
    const id = `${machine}/${pod.uid}`
    const known = this.sandboxes.get(id)
    if (isObsolete(known, record)) return
    changes.sandboxes.add(id)
    if (record.change === 'sandbox-removed') return this.#removeSandbox(id, changes)
    if (record.change === 'created') this.#seeImage(record)
    const mirrorPod = this.objects.has(pod.uid) ? undefined : this.#mirrorPodOf(machine, pod.name, pod.namespace)
    const shownAs = mirrorPod ?? known?.shownAs ?? pod.uid
    this.sandboxes.set(id, nextSandbox(known, record, shownAs))
    if (shownAs !== pod.uid || this.objects.has(pod.uid) || this.podSlots.of(pod.uid)) return
    this.podSlots.enter(pod.uid, machine)
    changes.podSlots.add(pod.uid)
  }

  #seeImage({ pod, container, detail }: Extract<TraceRecord, { type: 'runtime' }>): void {
    const spec = (this.objects.get(pod.uid)?.object as Pod | undefined)?.spec
    const { image } =
      [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].find(({ name }) => name === container) ?? {}
    const { isStandIn, labels = {} } = (detail ?? {}) as {
      readonly isStandIn?: true
      readonly labels?: Readonly<Record<string, string>>
    }
    if (image && isStandIn) this.standInImages.set(image, labels)
    else if (image) this.standInImages.delete(image)
  }

  #removeSandbox(id: string, changes: Changes): void {
    const sandbox = this.sandboxes.get(id)
    if (!sandbox) return
    this.sandboxes.delete(id)
    changes.sandboxes.add(id)
    const { shownAs, machine, podName } = sandbox
    // Without its static pod, nothing starts a component again.
    const { crashes, ...component } = this.components.get(`${machine}/${podName.replace(`-${machine}`, '')}`) ?? {}
    if (crashes && 'id' in component) {
      this.components.set(component.id, component)
      changes.components.add(component.id)
    }
    if (!this.objects.has(shownAs) && this.podSlots.of(shownAs)?.hold === machine) this.#leave(shownAs, changes)
  }

  #addEvidence(uid: string, evidence: PodEvidence | undefined, changes: Changes): void {
    if (!evidence || this.objects.get(uid)?.object.kind !== 'Pod') return
    this.podEvidence.set(uid, { ...this.podEvidence.get(uid), ...evidence })
    changes.objects.add(uid)
  }

  #seeVerdict(podUid: string, verdict: SchedulingView, changes: Changes): void {
    const rejection = verdict.chosen
      ? undefined
      : commonRejection(verdict, (node) => this.machines.get(this.renamed.get(node) ?? node)?.role === 'control-plane')
    if (rejection !== this.podEvidence.get(podUid)?.rejection) this.#addEvidence(podUid, { rejection }, changes)
    this.verdicts.delete(podUid)
    this.verdicts.set(podUid, verdict)
    if (this.verdicts.size > maxVerdicts) {
      const [oldest] = this.verdicts.keys()
      if (oldest !== undefined) this.verdicts.delete(oldest)
    }
  }

  #seeState(record: Extract<TraceRecord, { type: 'state' }>, changes: Changes): void {
    const known = this.components.get(record.source)
    if (known) {
      this.components.set(record.source, { ...known, state: record.state })
      return void changes.components.add(record.source)
    }
    if (record.source === entrySource) {
      this.overloads = record.state['overloads'] as ViewState['overloads']
      if (!deepEqual(this.entry, record.state['entry'])) this.entry = record.state['entry'] as EntryReport | undefined
      return
    }
    if (record.source.endsWith(`/kube-proxy/${rulesTopic}`)) {
      const [[machine = ''], { isFirst, changed }] = [record.source.split('/'), record.state as RuleReport]
      return void this.rules.set(machine, new Map([...((!isFirst && this.rules.get(machine)) || []), ...changed]))
    }
    if (record.source.startsWith('report:')) return this.#seeReport(record.source.slice(7), record.state, changes)
    if (record.source.endsWith('/cluster-description')) {
      this.clusterDescription = record.state as ManifestReport
      return
    }
    if (record.source.endsWith(`/${imagesTopic}`)) {
      const report = record.state as ImageReport
      return void this.imageStores.set(`${report.machine}/${report.store}`, report)
    }
    if (record.source.endsWith(`/${staticPodsTopic}`))
      return void this.staticPods.set(record.source.split('/')[0] ?? '', record.state as StaticPodReport)
    if (record.source.endsWith(`/${autoscalerTopic}`))
      return this.#seeAutoscaler(record.state as AutoscalerReport, changes)
    if (record.source.endsWith('/manifest')) return this.#seeManifest(record.state as ManifestReport)
    if (record.source.endsWith('/files')) return this.#setMachine(record.source.slice(0, -6), record.state, changes)
    if (record.source.endsWith('/setup'))
      return this.#seeSetup(record.source.slice(0, -6), record.state as MachineSetup, changes)
  }

  #seeAutoscaler({ uid, autoscaling }: AutoscalerReport, changes: Changes): void {
    const known = this.objects.get(uid)
    if (!known || deepEqual(known.autoscaling, autoscaling)) return
    this.objects.set(uid, { ...known, autoscaling })
    changes.objects.add(uid)
  }

  #seeReport(machine: string, report: { readonly containers?: readonly ContainerProcess[] }, changes: Changes): void {
    this.reports.set(machine, report)
    const containers = (report.containers ?? []).filter(({ pod }) => pod === '').map(({ name }) => name)
    if (containers.join() !== (this.machines.get(machine)?.containers ?? []).join())
      this.#setMachine(machine, { containers }, changes)
  }

  #seeManifest(report: ManifestReport): void {
    const earlier = this.manifests.get(report.file)
    const kept = (earlier?.text === report.text ? earlier.rejections : []).filter(
      ({ position }) => position !== undefined && report.positions?.includes(position) === false,
    )
    this.manifests.delete(report.file)
    this.manifests.set(report.file, { ...report, rejections: [...kept, ...report.rejections] })
    const [oldest = ''] = this.manifests.keys()
    if (this.manifests.size > maxManifests) this.manifests.delete(oldest)
  }

  #seeSetup(name: string, setup: MachineSetup, changes: Changes): void {
    const intended = this.#intendedRoles.get(name) ?? this.machines.get(name)?.role ?? 'worker'
    this.#intendedRoles.set(name, intended)
    this.#setMachine(name, { setup, role: setup.member || intended }, changes)
  }

  #seeProcess(record: Extract<TraceRecord, { type: 'process' }>, changes: Changes): void {
    const { machine, program, change, isShutdown } = record
    if (!isComponent(program)) return
    if (program === 'kubelet') this.staticPods.delete(machine)
    const id = `${machine}/${program}`
    const known = this.components.get(id)
    const started = change === 'started'
    const crashes = isOneShot(program) ? undefined : nextCrashes(known?.crashes, record)
    this.components.set(id, {
      id,
      machine,
      name: program,
      alive: started,
      ...(isShutdown && { isShutdown }),
      ...(crashes && { crashes }),
      restarts: (known?.restarts ?? 0) + (started && known && !isOneShot(program) ? 1 : 0),
      state: started ? {} : (known?.state ?? {}),
    })
    changes.components.add(id)
  }

  #seeMachine({ machine: name, change }: Extract<TraceRecord, { type: 'machine' }>, changes: Changes): void {
    this.#setMachine(name, { on: change === 'on', ...(change === 'disk-replaced' && { files: [] }) }, changes)
    if (change === 'on') return
    this.rules.delete(name)
    // Nothing runs on a machine without power.
    for (const [id, { machine }] of this.sandboxes) if (machine === name) this.#removeSandbox(id, changes)
    for (const [id, component] of this.components)
      if (component.machine === name && (component.alive || component.isShutdown || component.crashes)) {
        const { isShutdown: _, crashes: _crashes, ...stopped } = component
        this.components.set(id, { ...stopped, alive: false })
        changes.components.add(id)
      }
  }

  #seeTopology({ machine: name, change, spec }: Extract<TraceRecord, { type: 'topology' }>, changes: Changes): void {
    changes.machines.add(name)
    if (change !== 'removed') {
      const {
        on = false,
        partition = 'none',
        extraLatencyMs = 0,
        setup,
        containers,
        files,
      } = this.machines.get(name) ?? {}
      this.machines.set(name, {
        ...(spec as TopologyMachine),
        on,
        partition,
        extraLatencyMs,
        ...(containers && { containers }),
        ...(files && { files }),
      })
      this.#intendedRoles.delete(name)
      if (setup) this.#seeSetup(name, setup, changes)
      return
    }
    this.machines.delete(name)
    this.rules.delete(name)
    for (const [id, { machine }] of this.imageStores) if (machine === name) this.imageStores.delete(id)
    for (const [id, { machine }] of this.components) {
      if (machine !== name) continue
      this.components.delete(id)
      changes.components.add(id)
    }
  }

  #seeFault(fault: Fault, changes: Changes): void {
    if (fault.type === 'partition')
      this.#setMachine(fault.machine, { partition: fault.cut ? fault.direction : 'none', extraLatencyMs: 0 }, changes)
    if (fault.type === 'slow-link')
      this.#setMachine(fault.machine, { partition: 'none', extraLatencyMs: fault.extraMs }, changes)
  }

  #setMachine(name: string, change: Partial<MachineView>, changes: Changes): void {
    const known = this.machines.get(name)
    if (!known) return
    this.machines.set(name, { ...known, ...change })
    changes.machines.add(name)
  }
}

function setOrDelete(map: Map<string, string>, key: string, value: string, isGone: boolean): void {
  if (isGone) map.delete(key)
  else map.set(key, value)
}
