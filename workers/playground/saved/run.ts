// A cluster that is up, with the laptop that sends it inputs and everything that is needed to save it.

import { changesOf } from '#common/recording/changes-of.ts'
import { earlierInputCount } from '#common/recording/earlier-work.ts'
import { programHistoryOf, stoppedPrograms } from '#common/recording/program-history.ts'
import { currentRelease, releasesOf } from '#common/recording/releases.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import type { Downloader } from '../../contract/download.ts'
import type { Fault } from '../../contract/fault.ts'
import type { Checkpoint, RecordedChoice, Recording, ReleaseSpan } from '../../contract/recording.ts'
import { DownloadQueue } from '../downloads/download-queue.ts'
import type { Laptop } from '../laptop.ts'
import type { Outcome } from '../outcome.ts'
import type { OutsideHandlers } from '../outside-client.ts'
import { watchSetup } from '../projection/watch-setup.ts'
import { type Input, Recorder } from '../recorder.ts'
import type { InputMarks } from '../terminal.ts'
import { NeededChoices } from './needed-choices.ts'
import { PromptResults } from './prompt-results.ts'
import { activeLinkFaults } from './saved-state.ts'

type Origin = { readonly releases: readonly ReleaseSpan[]; readonly legacyInputs?: number | undefined }

/** A run without inputs that is this short is reproduced by its seed. */
const trivialReplayCost = 10_000

export class Run {
  readonly cluster: Cluster
  readonly laptop: Laptop
  recorder: Recorder
  /** By the index of an input: when it ended. */
  readonly endsMs = new Map<number, number>()
  /** Which releases made the inputs that the run was opened with. Any later input is this release's. */
  #origin: Origin
  #base: Checkpoint | undefined
  #baseFaults: readonly Fault[]
  #needed: NeededChoices
  readonly #earlierChoices: readonly RecordedChoice[]
  readonly #bootRecords: number
  readonly #opened: { readonly inputs: number; readonly checkpoint: boolean }
  readonly #promptResults: PromptResults

  /** `base` is the checkpoint that the cluster was restored from, and `baseFaults` are its link faults. */
  constructor(
    cluster: Cluster,
    laptop: Laptop,
    saved: Recording,
    base?: Checkpoint,
    baseFaults: readonly Fault[] = [],
  ) {
    const { inputs, choices = [] } = saved
    this.cluster = cluster
    this.laptop = laptop
    this.recorder = new Recorder(cluster.machines, inputs.slice(0, base?.inputCount ?? 0))
    this.#opened = { inputs: inputs.length, checkpoint: saved.checkpoint !== undefined }
    this.#origin = originOf(saved)
    laptop.effects.changes.reset(changesOf({ ...saved, inputs: this.recorder.inputs }))
    laptop.effects.changes.onEditorSave = (index, file) => {
      this.recorder.setWrittenFile(index, file)
      laptop.openFiles.noteTyped(this.recorder.inputs[index], index)
    }
    laptop.effects.requests.secrets.inputs = () => this.recorder.inputs
    laptop.watchUnreadDrafts(this.recorder)
    this.#base = base
    this.#baseFaults = baseFaults
    this.#needed = new NeededChoices(choices)
    this.#earlierChoices = base ? choices.filter(([atMs]) => atMs <= base.atMs) : []
    this.#bootRecords = cluster.simulation.trace.count
    this.#promptResults = new PromptResults(cluster.simulation.trace)
    // A restored cluster has needed this since its warm-up.
    if (!base) cluster.simulation.programs.stopped = stoppedPrograms(saved)
    watchSetup(cluster)
  }

  get nowMs(): number {
    return this.cluster.simulation.agenda.nowMs
  }

  /** Replaces the recording that the run was opened with by one that has the same inputs so far. */
  continueAs(saved: Recording): void {
    this.#needed = new NeededChoices(saved.choices ?? [])
    this.#origin = originOf(saved)
  }

  /** Performs and records a new input. One that is rejected throws and is not recorded. */
  submit(input: Input, handlers?: OutsideHandlers): Outcome<unknown> {
    this.recorder.check({ ...input, atMs: this.nowMs })
    const isAfterRestore = input.type === 'exec' && this.#hasEndedCommand(input.terminal)
    return this.perform(isAfterRestore ? { ...input, isAfterRestore } : input, handlers)
  }

  /** Whether the terminal's latest command was still running at the checkpoint that the run was restored from. */
  #hasEndedCommand(terminal = 0): boolean {
    const { inputs } = this.recorder
    if (!this.#base) return false
    const index = inputs.findLastIndex((input) => input.type === 'exec' && (input.terminal ?? 0) === terminal)
    return index >= 0 && index < this.#base.inputCount && inputs[index]?.result === undefined
  }

  /** Performs and records an input that was accepted before. */
  perform(input: Input, handlers?: OutsideHandlers): Outcome<unknown> {
    const { recorder } = this
    const index = recorder.inputs.length
    const marks: InputMarks = {}
    const mark = (more: InputMarks): void => {
      Object.assign(marks, more)
      recorder.mark(index, more)
    }
    const ownHandlers: OutsideHandlers = {
      onResponse: (response) => {
        recordResult(response.status)
        handlers?.onResponse(response)
      },
      onEvent: (event) => handlers?.onEvent(event),
      onEnd: (error) => handlers?.onEnd(error),
    }
    const outcome = this.laptop.effects.changes.track(input, index, () => this.laptop.perform(input, ownHandlers, mark))
    const recordResult = recorder.add({ ...input, atMs: this.nowMs, ...marks })
    void outcome.result.then((result) => {
      recordResult(result)
      if (input.type === 'exec' || input.type === 'apply' || input.type === 'script') this.endsMs.set(index, this.nowMs)
    })
    this.laptop.onPerformed?.(index, input, outcome)
    if (input.type === 'stdin') this.#promptResults.expect(input.text, recordResult)
    return outcome
  }

  /** From now on, requests for real files go to `downloader`, and its results become inputs. */
  serveDownloads(downloader: Downloader): DownloadQueue {
    const log = { count: () => this.recorder.inputs.length, submit: (input: Input) => this.submit(input) }
    return new DownloadQueue(this.cluster.simulation.trace, downloader, log)
  }

  /** The run up to and including a moment, without a checkpoint of that moment. */
  recording(untilMs = this.nowMs): Recording {
    const { simulation, topology } = this.cluster
    const { inputs } = this.recorder
    const choices = [...this.#earlierChoices, ...simulation.choices.made].filter(([atMs]) => atMs <= untilMs)
    const included = inputs.filter(({ atMs }) => atMs <= untilMs)
    const { releases, legacyInputs } = this.#origin
    const { stopped } = simulation.programs
    const recording: Recording = {
      version: 2,
      seed: simulation.seed,
      topology,
      inputs: included,
      changes: this.laptop.effects.changes.indexes.filter((index) => index < included.length),
      untilMs,
      ...(untilMs === this.nowMs && { hash: simulation.trace.hash }),
      choices: this.#needed.select(choices, inputs),
      programs: {
        ...(legacyInputs !== undefined && { legacyInputs }),
        ...(stopped.size > 0 && { stopped: [...stopped] }),
      },
      releases,
      ...(this.#base && { base: this.#base }),
    }
    return {
      ...recording,
      releases: releasesOf(recording),
      ...(earlierInputCount(recording) > 0 && { replayedBy: [this.#base?.inputCount ?? 0, currentRelease] }),
    }
  }

  /** The trace records that a replay would have to produce. */
  get replayCost(): number {
    return this.cluster.simulation.trace.count - this.#bootRecords
  }

  /** False for a new cluster that nothing has been done to: a checkpoint of it would save no time. */
  get needsCheckpoint(): boolean {
    return this.recorder.inputs.length > 0 || this.#base !== undefined || this.replayCost >= trivialReplayCost
  }

  /** Whether the run has had at most one input since it opened without a checkpoint, and a short replay reproduces it. */
  get hasJustOpened(): boolean {
    const { inputs, checkpoint } = this.#opened
    return (
      this.recorder.inputs.length <= inputs + 1 && !checkpoint && !this.#base && this.replayCost < trivialReplayCost
    )
  }

  /** The indexes of the inputs that have no result yet. */
  get runningInputs(): readonly number[] {
    const first = this.#base?.inputCount ?? 0
    return this.recorder.inputs.flatMap(({ type, result }, index) =>
      index >= first && result === undefined && ['exec', 'apply', 'request'].includes(type) ? [index] : [],
    )
  }

  get linkFaults(): readonly Fault[] {
    const { simulation } = this.cluster
    // Removing a machine ends its faults.
    return activeLinkFaults(this.#baseFaults, this.recorder.inputs.slice(this.#base?.inputCount)).filter(
      (fault) => 'machine' in fault && simulation.isIsolated(fault.machine),
    )
  }

  /** Drops all inputs in favor of a checkpoint of this moment, so that a server can run without end. */
  truncate(checkpoint: Checkpoint): void {
    this.#baseFaults = this.linkFaults
    this.#base = { ...checkpoint, inputCount: 0 }
    this.#origin = { releases: [[0, currentRelease]] }
    this.recorder = new Recorder(this.cluster.machines, [])
    this.endsMs.clear()
    this.laptop.effects.changes.reset([])
    this.#needed = new NeededChoices([])
  }
}

function originOf(saved: Recording): Origin {
  return { releases: releasesOf(saved), legacyInputs: programHistoryOf(saved).legacyInputs }
}
