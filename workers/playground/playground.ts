// Implements the page's `ClusterApi`: it runs the cluster at the chosen speed, records and performs the user's inputs,
// and reports changes in frames.
//
// Inputs are performed only between two instants, so a replay performs them at the same point. Queries never change the
// run.

import { expandHistory } from '../../common/recording/history-expansion.ts'
import type { SecretMask } from '../../common/recording/secrets.ts'
import type { KubeObject } from '../apimachinery/object.ts'
import { Cluster } from '../cluster/cluster.ts'
import type { BrowserPurpose, BrowserResult } from '../contract/browser.ts'
import type { CauseStep, Why } from '../contract/causes.ts'
import type { ClusterApi } from '../contract/cluster-api.ts'
import type { DocumentResult, ObjectEdit } from '../contract/documents.ts'
import type { Downloader } from '../contract/download.ts'
import type { DraftFacts, DraftQuery, ManifestRequest, WrittenManifest } from '../contract/drafts.ts'
import type { Fault } from '../contract/fault.ts'
import type { DiskFile, FileAddress, FileReport, ListingQuery, OpenFile } from '../contract/files.ts'
import type { Frame } from '../contract/frame.ts'
import type { ImportPlan } from '../contract/import-plan.ts'
import type { Inspection } from '../contract/inspection.ts'
import type { MachineDetails, MachineQuery } from '../contract/machine-details.ts'
import type { ObjectDetails } from '../contract/object-details.ts'
import type { Speed, StepGoal } from '../contract/playback.ts'
import type { NodeVerdicts } from '../contract/pod-reason.ts'
import type { Problem } from '../contract/problems.ts'
import type { ProgramQuery, ProgramStatus } from '../contract/program-status.ts'
import type { OutsideRequest, Recording, Replayed, SecretList, UnreadableCheckpoint } from '../contract/recording.ts'
import type { NodePlan } from '../contract/report.ts'
import type { CallDrawing, StoryAudience, StoryMove, StoryView } from '../contract/story.ts'
import type { Target } from '../contract/target.ts'
import type { Completion, TerminalId, TerminalOutput } from '../contract/terminal.ts'
import type { RunOutcome, TimelineView } from '../contract/timeline.ts'
import type { MachineChange, TopologyMachine } from '../contract/topology.ts'
import type { ViewName, ViewResult } from '../contract/view-models/view-result.ts'
import type { CompletionSource } from '../os/shell/completion.ts'
import type { TraceListener } from '../simulation/trace.ts'
import { CommandLog } from './command-log.ts'
import type { ClusterNow } from './drafts/draft-context.ts'
import type { DataLosses } from './effects/data-losses.ts'
import { type Outcome, pendingOutcome } from './outcome.ts'
import type { OutsideHandlers } from './outside-client.ts'
import { AwaitedInputs, isAction } from './playback/awaited-inputs.ts'
import { type Surroundings, Timekeeper } from './playback/timekeeper.ts'
import { changesIn, requestsIn, withMaskedLine } from './playback/track.ts'
import { columnsOf } from './projection/columns-of.ts'
import { Projector } from './projection/projector.ts'
import type { Input } from './recorder.ts'
import { openRun } from './saved/open-run.ts'
import type { Run } from './saved/run.ts'
import { type RunDriver, warmUpMs } from './saved/run-driver.ts'
import type { RunSaver } from './saved/run-saver.ts'
import type { Present } from './share/present.ts'
import type { StoryPlayer } from './story/story-player.ts'
import type { FlowLog } from './traffic/flow-log.ts'
import { maskProblem } from './views/secret-mask.ts'
import type { ViewContext } from './views/view-context.ts'

export class Playground implements ClusterApi {
  /** How `start` opens its run. A standby replaces it. */
  openRun = openRun
  readonly commandLog = new CommandLog()
  /** Gets the terminals' output as it is printed, ahead of the next frame. */
  onOutput: ((output: TerminalOutput) => void) | undefined
  readonly #surroundings: Surroundings
  #speed: Speed = 1
  #isPlaying = false
  /** Settles once the cluster exists. */
  readonly #begun = pendingOutcome<void>()
  #cluster: Cluster | undefined
  #projector: Projector | undefined
  #run: Run | undefined
  #unreadable: readonly UnreadableCheckpoint[] = []
  #saver: RunSaver | undefined
  #savedInputCount = 0
  /** Completion waits for it, so that it offers a new tab's file. */
  #savingFiles: Promise<unknown> | undefined
  #time: Timekeeper | undefined
  #player: StoryPlayer | undefined
  #audience: StoryAudience | undefined
  #drawing: CallDrawing | undefined
  readonly #awaited = new AwaitedInputs()

  constructor(surroundings: Surroundings) {
    this.#surroundings = surroundings
  }

  /** Without `onFrame`, the work of describing each change for the page is saved. */
  async start(recording: Recording, onFrame?: (frame: Frame) => unknown, downloader?: Downloader): Promise<Replayed> {
    // Created at once, so that the machines are drawn and calls can queue while the run opens.
    let unused: Cluster | undefined = this.#createCluster(recording, 0)
    this.#projector = new Projector(unused.simulation.trace, recording.topology)
    const pace = { speed: this.#speed, playing: this.#isPlaying }
    const send = onFrame && ((frame: Frame): unknown => onFrame(this.#forAudience(frame)))
    const time = new Timekeeper(this.#surroundings, unused, this.#projector, pace, send)
    this.#time = time
    time.pacer.hasTraffic = () => this.trafficFlows.some((flow) => flow.isRunningAt(time.shownMs))
    time.isTrafficInside = () =>
      this.trafficFlows.findLast((flow) => flow.isRunningAt(time.shownMs))?.isInsideAt(time.shownMs) ?? false
    time.isAwaited = () => this.#awaited.hasAny(this.#speed === 'story')
    time.clientReadyAtMs = () => this.#awaited.readyAtMs(this.#running().cluster.simulation)
    time.changeCount = () => this.#run?.laptop.effects.changes.count ?? 0
    time.hasFileChanges = () => this.#run?.laptop.openFiles.hasChanges(time.changeCount()) ?? false
    this.#begun.settle()
    // The laptop's programs are a third of the code: they are loaded while the cluster boots.
    const laptop = import('./laptop.ts')
    const reporter = import('../cluster/explain/report-machines.ts')
    // Its chunk also has what the first workload needs: see build/chunk-groups.ts.
    if (recording.inputs.length > 0) import('./story/story-player.ts').catch(() => undefined)
    const driver: RunDriver = {
      createCluster: (startMs) => {
        const cluster = (startMs === 0 && unused) || this.#createCluster(recording, startMs)
        if (cluster !== unused) {
          // The history includes the instant in which the warm-up ends, where the first input may be.
          const firstShownMs = startMs > 0 ? startMs + warmUpMs - 1 : 0
          this.#projector = new Projector(cluster.simulation.trace, recording.topology, startMs, firstShownMs)
          this.#player = undefined
          time.attach(cluster, this.#projector)
        }
        unused = undefined
        return cluster
      },
      createLaptop: async (cluster, shells) => {
        const [{ reportMachines }, { Laptop }] = await Promise.all([reporter, laptop])
        const created = new Laptop(
          cluster,
          namesIn(this.#running().projector),
          (output) => {
            this.commandLog.add(output, cluster.simulation.agenda.nowMs)
            this.onOutput?.(output)
            time.print({ ...output, atMs: time.headMs })
          },
          shells,
          (record) => this.#running().projector.rootOf(record),
        )
        reportMachines(cluster)
        return created
      },
      runTo: (untilMs, isDone) => time.runTo(untilMs, isDone),
      showOutput: (output) => time.print(output),
      onConverting: (fraction) => time.reportConversion(fraction),
      platform: this.#surroundings,
      giveWay: () => time.giveWay(),
    }
    const replayed = await time.open(recording.untilMs, async () => {
      const opened = await this.openRun(recording, driver)
      this.#run = opened.run
      this.#running().projector.beginAt(this.inputs.findLast(({ isStaged }) => isStaged)?.atMs ?? 0)
      this.#unreadable = opened.unreadable ?? []
      if (downloader) time.downloads = opened.run.serveDownloads(downloader)
      return opened.replayed
    })
    time.loop().catch((error: unknown) => this.#surroundings.fail(error))
    return replayed
  }

  #forAudience(frame: Frame): Frame {
    const narrated = this.#player?.narrate(frame) ?? frame
    return this.#run?.laptop.masked(narrated, this.#running().projector) ?? narrated
  }

  async unreadableCheckpoints(): Promise<readonly UnreadableCheckpoint[]> {
    await this.#begun.outcome.result
    return this.#running().time.inTurn(async () => this.#unreadable)
  }

  #createCluster({ seed, topology }: Recording, startMs: number): Cluster {
    const settle = () => this.#surroundings.settle()
    const giveWay = () => this.#time?.giveWay()
    this.#cluster = new Cluster({ seed, topology, startMs, settle, giveWay, defersPodSpecChecks: true })
    this.#surroundings.onCluster?.(this.#cluster)
    return this.#cluster
  }

  async play(): Promise<void> {
    this.#isPlaying = true
    // Wait for queued moves, which would pause again. They also await #loadPlayer(), so the order of calls is kept.
    if (this.#player) await (await this.#loadPlayer()).moves
    if (this.#isPlaying) await this.#time?.play()
  }

  async pause(): Promise<void> {
    this.#isPlaying = false
    await this.#time?.pause()
  }

  async setSpeed(speed: Speed): Promise<void> {
    if (speed !== 'story' && !(speed >= 0.001 && speed <= 1000)) throw new Error(`no such speed: ${speed}`)
    this.#speed = speed
    this.#time?.setSpeed(speed)
  }

  async step(goal: StepGoal = { type: 'message' }): Promise<boolean> {
    await this.#begun.outcome.result
    return this.#running().time.step(goal)
  }

  async stepBack(goal: StepGoal = { type: 'message' }): Promise<boolean> {
    await this.#begun.outcome.result
    return this.#running().time.stepBack(goal)
  }

  async seek(atMs: number): Promise<number> {
    if (!(atMs >= 0 && Number.isFinite(atMs))) throw new Error(`no such time: ${atMs}`)
    await this.#begun.outcome.result
    return this.#running().time.seek(atMs)
  }

  async cancel(): Promise<void> {
    await this.#time?.cancel()
  }

  async timeline(fromMs: number, toMs: number, parts: number): Promise<TimelineView> {
    await this.#begun.outcome.result
    const { projector } = this.#running()
    const { recorder, laptop } = this.run
    const range = { fromMs, toMs }
    const mask = laptop.effects.requests.secrets.mask(projector.live)
    return {
      ...range,
      landmarks: projector.landmarks.between(fromMs, toMs, parts).map((one) => withMaskedLine(one, mask)),
      changes: changesIn(range, recorder.inputs, laptop.effects.changes.indexes, mask),
      requests: requestsIn(range, laptop.series.store, parts),
    }
  }

  apply(
    text: string,
    file: string,
    dryRun: boolean,
    edit?: ObjectEdit,
    savesTo?: string,
  ): Promise<readonly DocumentResult[]> {
    return this.#act({
      type: 'apply',
      text,
      file,
      dryRun,
      ...(edit && { edit }),
      ...(savesTo !== undefined && { savesTo }),
    }) as Promise<readonly DocumentResult[]>
  }

  async planImport(text: string): Promise<ImportPlan> {
    return (await import('./plan-import.ts')).planImport(text)
  }

  async parseYaml(text: string): Promise<readonly unknown[]> {
    return (await import('./plan-import.ts')).parseYaml(text)
  }

  async putFile(name: string, base64: string): Promise<string | undefined> {
    await this.#act({ type: 'file', name, base64 })
    return name.endsWith('/') ? (await import('./check-directory.ts')).checkDirectory(name, base64) : undefined
  }

  /** Saves in the present even while the past is shown, because that changes nothing on screen. */
  async syncFiles(open: readonly OpenFile[]): Promise<readonly FileReport[]> {
    const { time } = this.#running()
    const syncing = time.inTurn(async () => {
      const run = this.run
      const inputCount = this.inputs.length
      const reports = run.laptop.openFiles.sync(open, this.inputs, (input) => run.submit(input))
      if (this.inputs.length > inputCount) await this.#finishInstant()
      return reports
    })
    this.#savingFiles = syncing.catch(() => undefined)
    return syncing
  }

  async readFiles(files: readonly FileAddress[]): Promise<readonly DiskFile[]> {
    const { readDiskFile } = await import('./laptop.ts')
    return files.map((file) => readDiskFile(this.#running().cluster.simulation, file))
  }

  async userFiles(machine?: string): Promise<readonly string[]> {
    const { userFiles } = await import('./files/user-files.ts')
    return userFiles(this.#running().cluster.simulation, machine, this.inputs[0]?.atMs ?? Number.POSITIVE_INFINITY)
  }

  async listFiles(query: ListingQuery): ReturnType<ClusterApi['listFiles']> {
    const { listFiles } = await import('./files/home-tree.ts')
    const { cluster, time } = this.#running()
    return listFiles(cluster.simulation, query, time.changeCount())
  }

  async exportFiles(file: FileAddress): ReturnType<ClusterApi['exportFiles']> {
    return (await import('./files/home-tree.ts')).exportFiles(this.#running().cluster.simulation, file)
  }

  async chartRelease(directory: FileAddress): ReturnType<ClusterApi['chartRelease']> {
    const [chart] = await this.readFiles([{ ...directory, name: `${directory.name || '.'}/Chart.yaml` }])
    return (await import('../cluster/explain/chart-release.ts')).chartRelease(chart?.text ?? '', this.liveObjects)
  }

  async sharedContents(recording: Recording): ReturnType<ClusterApi['sharedContents']> {
    const { sharedContents } = await import('./files/shared-contents.ts')
    return sharedContents(recording, this.run, () => this.#time?.giveWay())
  }

  async present(files: readonly string[]): ReturnType<ClusterApi['present']> {
    const { collectPresent } = await import('./share/collect-present.ts')
    return this.#running().time.inTurn(() => collectPresent(this.run, this.#running().projector, files))
  }

  async figureRun(...[recording, released]: Parameters<ClusterApi['figureRun']>): ReturnType<ClusterApi['figureRun']> {
    const { figureRun } = await import('./share/figure-run.ts')
    return figureRun(recording, { ...((await this.present([])) as Present), released })
  }

  /** Undefined until the run is open. */
  get secretMask(): SecretMask | undefined {
    return this.#projector && this.#run?.laptop.effects.requests.secrets.mask(this.#projector.live)
  }

  async secrets(): Promise<SecretList> {
    return this.run.laptop.effects.requests.secrets.list(this.#running().projector.live)
  }

  async describedWorkloads(text: string): ReturnType<ClusterApi['describedWorkloads']> {
    return (await import('./described-workloads.ts')).describedWorkloads(text, this.#running().cluster.simulation)
  }

  async drafts(query: DraftQuery): Promise<DraftFacts> {
    return (await import('./drafts/query-drafts.ts')).queryDrafts(query, () => this.#applyTarget())
  }

  async writeManifest(request: ManifestRequest): Promise<WrittenManifest | undefined> {
    return (await import('./drafts/write-manifest.ts')).writeManifest(request, () => this.#applyTarget())
  }

  /** The cluster that Apply would act on: a picture that trails a story catches up first. */
  #applyTarget(): ClusterNow {
    const { cluster, projector, time } = this.#running()
    return {
      simulation: cluster.simulation,
      objects: time.isTrailing ? projector.live : projector.objects,
      shown: projector.objects,
    }
  }

  async appliedText(file: string): Promise<string | undefined> {
    await this.#begun.outcome.result
    return [...this.#running().projector.shown.manifests.values()].findLast((report) => report.file === file)?.text
  }

  async draftImageDescription(images: readonly string[]): Promise<string> {
    const { cluster, projector } = this.#running()
    const objects = [...projector.objects.values()].map(({ object }) => object)
    return (await import('./draft-description.ts')).draftDescription(images, objects, cluster.simulation)
  }

  async draftClusterDescription(): Promise<string> {
    return (await import('./check/page-queries.ts')).draftClusterDescription(await this.viewContext(), this.machines)
  }

  async planDescribedNodes(): Promise<NodePlan> {
    return (await import('./check/page-queries.ts')).planDescribedNodes(await this.viewContext(), this.machines)
  }

  /** The projection at the time shown. */
  async viewContext(): Promise<ViewContext> {
    const views = await import('./views/view-context.ts')
    const { projector, time } = this.#running()
    return new views.ViewContext(projector, time.shownMs)
  }

  get machines(): readonly TopologyMachine[] {
    return [...this.#running().cluster.machines.values()]
  }

  async exec(typed: string, terminal?: TerminalId, isVerbatim = false): Promise<number> {
    const previous = this.inputs.findLast((input) => input.type === 'exec' && (input.terminal ?? 0) === (terminal ?? 0))
    const line = isVerbatim ? typed : expandHistory(typed, previous?.type === 'exec' ? previous.line : undefined)
    return this.#act({ type: 'exec', line, ...(terminal ? { terminal } : {}) }) as Promise<number>
  }

  async interrupt(terminal?: TerminalId): Promise<void> {
    await this.#act({ type: 'interrupt', ...(terminal ? { terminal } : {}) })
  }

  async input(typed: string, terminal?: TerminalId): Promise<void> {
    // In turn, because the lines that are still queued decide whether this one is the password.
    const { result } = await this.#running().time.inTurn(() => {
      const text = this.run.laptop.concealPassword(typed, terminal)
      return this.#submitInTurn({ type: 'stdin', text, ...(terminal ? { terminal } : {}) })
    })
    await result
  }

  async closeTerminal(terminal: TerminalId): Promise<void> {
    await this.#act({ type: 'close-terminal', ...(terminal ? { terminal } : {}) })
  }

  async chaos(fault: Fault): Promise<void> {
    await this.#act({ type: 'chaos', fault })
  }

  changeMachine(change: MachineChange): Promise<string> {
    return this.#act({ type: 'machine', change }) as Promise<string>
  }

  async complete(line: string, cursor: number, terminal?: TerminalId): Promise<Completion> {
    await this.#savingFiles
    return this.#run?.laptop.complete(line, cursor, terminal) ?? { from: cursor, candidates: [] }
  }

  async needsMoreLines(text: string): Promise<boolean> {
    return (await import('./laptop.ts')).needsMoreLines(text)
  }

  columnsOf(plural: string) {
    return columnsOf(plural, this.#running().projector)
  }

  async machineDetails(name: string, query: MachineQuery): Promise<MachineDetails> {
    const { machineDetails } = await import('./machine-details.ts')
    const machine = this.#running().cluster.simulation.machine(name)
    if (!machine) throw new Error(`no such machine: ${name}`)
    return machineDetails(machine, query)
  }

  browse(request: OutsideRequest, browser: BrowserPurpose): Promise<BrowserResult> {
    return this.#act({ type: 'request', id: 0, request, browser }) as Promise<BrowserResult>
  }

  async programStatus(query: ProgramQuery): Promise<ProgramStatus | undefined> {
    const { queryProgram } = await import('./views/program/query-program.ts')
    return queryProgram(query, this.liveObjects, (node) => this.#cluster?.simulation.machine(this.machineOfNode(node)))
  }

  async inspect(target: Target): Promise<Inspection | undefined> {
    const { inspect } = await import('./explain/inspection/inspect.ts')
    await this.#pastWarmUp()
    const { cluster, projector, time } = this.#running()
    return inspect(target, cluster.simulation, projector, time.shownMs)
  }

  async view(name: ViewName, totalsSinceMs?: number): Promise<ViewResult> {
    await this.#begun.outcome.result
    const { queryView } = await import('./views/query-view.ts')
    await this.#pastWarmUp()
    const loadPlayer = () => (this.inputs.length > 0 ? this.#loadPlayer() : undefined)
    return queryView(name, loadPlayer, totalsSinceMs, () => {
      const { cluster, projector, time } = this.#running()
      return {
        simulation: cluster.simulation,
        projector,
        atMs: time.shownMs,
        headMs: time.headMs,
        isTrailing: time.isTrailing,
        series: this.#run?.laptop.series.store,
        flows: this.trafficFlows,
        effects: this.#run?.laptop.effects,
      }
    })
  }

  async details(uid: string): Promise<ObjectDetails | undefined> {
    const { queryDetails } = await import('./views/query-details.ts')
    await this.#pastWarmUp()
    const { projector, time } = this.#running()
    return queryDetails(uid, projector, time.shownMs)
  }

  async problems(uid?: string): Promise<readonly Problem[]> {
    await this.#begun.outcome.result
    const { problemsAt } = await import('./problems/problems-at.ts')
    // A replay passes through states that the cluster has long left.
    if (!this.#run) await this.#running().time.inTurn(async () => undefined)
    const { projector, time } = this.#running()
    return problemsAt(projector, time.shownMs, uid).map((problem) => maskProblem(problem, this.secretMask ?? String))
  }

  async why(record: number): Promise<Why> {
    const { projector } = this.#running()
    const { explainCauses } = await import('./explain/causes/causes.ts')
    const { failingCalls } = await import('./explain/causes/failing-calls.ts')
    const asked = projector.archive.find(record)
    const [problem] = asked?.type === 'write' ? await this.problems(asked.ref.uid) : []
    return {
      ...explainCauses(record, projector, this.#run?.recorder.inputs ?? []),
      failingCalls: failingCalls(await this.viewContext(), asked),
      problem: problem?.title,
    }
  }

  async describeRecord(record: number): Promise<CauseStep | undefined> {
    const { describeRecord } = await import('./explain/causes/causes.ts')
    return describeRecord(record, this.#running().projector)
  }

  async placement(podUid: string): Promise<NodeVerdicts | undefined> {
    return (await import('./projection/pod-placement.ts')).podPlacement(podUid, this.#running().projector)
  }

  async verdicts(podUid: string): Promise<NodeVerdicts | undefined> {
    const { verdicts, renamed } = this.#running().projector.shown
    const attempt = verdicts.get(podUid)
    return attempt && (await import('./projection/node-verdicts.ts')).nodeVerdicts(attempt, renamed)
  }

  async story(audience?: StoryAudience, drawing?: CallDrawing): Promise<StoryView> {
    this.#audience = audience
    this.#drawing = drawing
    // An untouched cluster has no steps, and does not load their code.
    if (!this.#run?.recorder.inputs.length) return { lists: [], isStarting: false, outages: [] }
    const player = await this.#loadPlayer()
    player.drawing = drawing
    return player.view(audience, this.#run.laptop.effects.requests.secrets.mask(this.#running().projector.live))
  }

  async moveStory(move: StoryMove): Promise<boolean> {
    return (await this.#loadPlayer()).move(move)
  }

  async #loadPlayer(): Promise<StoryPlayer> {
    if (this.#player) return this.#player
    const { StoryPlayer } = await import('./story/story-player.ts')
    const { cluster, projector, time } = this.#running()
    this.#player ??= new StoryPlayer(
      cluster.simulation.trace,
      projector,
      time,
      () => this.inputs,
      () => this.#run?.laptop.effects.typed.lines ?? [],
    )
    this.#player.drawing = this.#drawing
    return this.#player
  }

  /** Includes every input that was sent before this call. */
  async recording(untilMs?: number, checkpoint: 'fresh' | 'recent' | 'none' = 'fresh'): Promise<Recording> {
    await this.#begun.outcome.result
    const { time } = this.#running()
    const saving = await time.inTurn(async () => {
      const run = this.run
      if (untilMs !== undefined && untilMs < time.headMs) return { result: Promise.resolve(run.recording(untilMs)) }
      if (checkpoint === 'none') return { result: Promise.resolve(run.recording()) }
      // The first command does not wait for an autosave's checkpoint: the next autosave takes it.
      const canWait = checkpoint === 'recent' && this.inputs.length > this.#savedInputCount && run.hasJustOpened
      this.#savedInputCount = this.inputs.length
      if (!run.needsCheckpoint || canWait) return { result: Promise.resolve(run.recording()) }
      const { RunSaver } = await import('./saved/run-saver.ts')
      this.#saver ??= new RunSaver(
        run,
        () => this.#surroundings.nowMs(),
        () => time.giveWay(),
      )
      return this.#saver.save(checkpoint)
    })
    return saving.result
  }

  async outcome(): Promise<RunOutcome> {
    await this.#begun.outcome.result
    const { cluster, projector } = this.#running()
    const { outcomeOf } = await import('./run-outcome.ts')
    return outcomeOf(cluster.simulation, projector)
  }

  async fingerprint() {
    const { trace, agenda } = this.#running().cluster.simulation
    return { hash: trace.hash, records: trace.count, nowMs: agenda.nowMs }
  }

  /** Oldest first. */
  get dataLosses(): DataLosses['entries'] {
    return this.#run?.laptop.effects.losses.entries ?? []
  }

  /** Oldest first. */
  get trafficFlows(): readonly FlowLog[] {
    return this.#run?.laptop.traffic?.flows ?? []
  }

  /** What the user's inputs did in a span of virtual time, in order. */
  effects(fromMs: number, untilMs = Number.POSITIVE_INFINITY, list: 'entries' | 'withResults' = 'entries'): string[] {
    return (
      this.#run?.laptop.effects[list].flatMap(({ atMs, line }) => (atMs >= fromMs && atMs <= untilMs ? line : [])) ?? []
    )
  }

  get playback(): Pick<Timekeeper, 'pacer'> & Pick<Projector, 'history'> {
    const { time, projector } = this.#running()
    return { pacer: time.pacer, history: projector.history }
  }

  /** The machine that registered as this Node. */
  machineOfNode(node: string): string {
    return this.#running().projector.shown.renamed.get(node) ?? node
  }

  /** The current objects, even while the past is shown. */
  get liveObjects(): KubeObject[] {
    return [...(this.#projector?.live.values() ?? [])].map(({ object }) => object)
  }

  get inputs(): Recording['inputs'] {
    return this.#run?.recorder.inputs ?? []
  }

  async ping(): Promise<void> {}

  #running() {
    const [cluster, projector, time] = [this.#cluster, this.#projector, this.#time]
    if (!cluster || !projector || !time) throw new Error('the cluster has not been started')
    return { cluster, projector, time }
  }

  /** A cluster that is being restored has programs that do not listen yet, so nothing is diagnosed from it. */
  #pastWarmUp(): Promise<void> | undefined {
    const { time } = this.#running()
    return time.isWarmingUp ? time.inTurn(async () => undefined) : undefined
  }

  /** Performs a user input between two instants, and resolves with its result. */
  async #act(input: Input): Promise<unknown> {
    return (await this.submit(input)).result
  }

  /** Runs as fast as possible until `untilMs`, or until `isDone` is true after an instant. Ends with a frame. */
  runUntil(untilMs: number, isDone?: () => boolean): Promise<void> {
    const { time } = this.#running()
    return time.inTurn(async () => {
      await time.runTo(untilMs, isDone)
      time.sendFrame()
    })
  }

  /** Calls `listener` with each trace record from now on, until the returned function is called. */
  watchTrace(listener: TraceListener): () => void {
    return this.#running().cluster.simulation.trace.subscribe(listener)
  }

  /** Records and starts an input without waiting for its result. `handlers` receive the responses to a `request`. */
  async submit(input: Input, handlers?: OutsideHandlers): Promise<Outcome<unknown>> {
    return this.#running().time.inTurn(() => this.#submitInTurn(input, handlers))
  }

  async #submitInTurn(input: Input, handlers?: OutsideHandlers): Promise<Outcome<unknown>> {
    const { time } = this.#running()
    if (time.isInPast) throw new Error('the past cannot be changed: continue from here first')
    if (isAction(input)) {
      const { shownMs } = time
      time.showPresent()
      // If its code cannot be loaded, the command still runs, without a story.
      const player = this.#speed === 'story' ? await this.#loadPlayer().catch(() => undefined) : this.#player
      player?.beforeAction(input, this.#audience, shownMs)
    }
    const handle = this.run.submit(input, handlers)
    this.#awaited.add(input, handle, time.headMs)
    await this.#finishInstant()
    time.sendFrame()
    return handle
  }

  /** Finishes everything that is due in this instant, as a replay does. */
  async #finishInstant(): Promise<void> {
    const { simulation } = this.run.cluster
    try {
      await simulation.agenda.settle()
      await simulation.run(this.#running().time.headMs)
    } catch (error) {
      // An error here, such as a failed lazy load, is fatal to the run. A new one has to be started.
      this.#surroundings.fail(error)
      throw error
    }
  }

  get run(): Run {
    if (!this.#run) throw new Error('the run could not be opened')
    return this.#run
  }
}

/** The names that completion offers, taken from the view state instead of the API server. */
function namesIn(projector: Projector): CompletionSource {
  return {
    names: (plural, namespace) => {
      const kind = projector.kinds.withPlural(plural)
      return [...projector.live.values()]
        .filter(
          ({ object }) => object.kind === kind?.kind && (namespace === '' || object.metadata.namespace === namespace),
        )
        .map(({ object }) => object.metadata.name)
        .sort()
    },
  }
}
