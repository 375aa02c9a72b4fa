// The cluster of `wheelhouse serve`: opened as the page opens a run, then run against the wall clock and saved as it goes.
import { performance } from 'node:perf_hooks'
import { isWithin } from '../../common/recording/earlier-work.ts'
import { Cluster, type ClusterOptions } from '../../workers/cluster/cluster.ts'
import { type TopologyKind, topologyOf } from '../../workers/cluster/topology.ts'
import type { Downloader } from '../../workers/contract/download.ts'
import type { Recording, UnreadableCheckpoint } from '../../workers/contract/recording.ts'
import { DownloadQueue } from '../../workers/playground/downloads/download-queue.ts'
import type { DownloadInput } from '../../workers/playground/downloads/store-download.ts'
import { Laptop } from '../../workers/playground/laptop.ts'
import type { OutsideHandlers, OutsideInput } from '../../workers/playground/outside-client.ts'
import { decodeCheckpoint } from '../../workers/playground/saved/decode-checkpoint.ts'
import { openRun } from '../../workers/playground/saved/open-run.ts'
import { Run } from '../../workers/playground/saved/run.ts'
import { bootLimitMs, type RunDriver } from '../../workers/playground/saved/run-driver.ts'
import { RunSaver } from '../../workers/playground/saved/run-saver.ts'
import { onNewRunaway, runawayMessage } from '../../workers/sdk/runaway-warnings.ts'
import { checkFlags, type GivenFlags } from '../data/check-flags.ts'
import { DataDirectory } from '../data/data-directory.ts'
import { maxGapMs, maxLagMs, moveToPresent, presentMs } from '../data/move-to-present.ts'
import { settle } from '../settle.ts'
import { ServedWorld } from './served-world.ts'

export type ServedOptions = {
  readonly seed: number
  readonly nodes: number
  readonly topology: TopologyKind
  readonly kubernetesVersion?: string
  readonly speed: number
  readonly data: string | undefined
  /** A cluster that is already in `data` must agree with these. */
  readonly given?: GivenFlags
  readonly downloader?: Downloader | undefined
  failed(error: unknown): void
  warn?(message: string): void
}

/** With `isBehind`, its clock cannot be brought to the present. */
type Opened = { readonly run: Run; readonly isBehind?: boolean }

/** The cluster's age when it is first served: longer than any cluster takes to boot. */
const ageMs = 60_000
/** Nothing displays the trace of a served cluster; this much is enough to name a cause. */
const traceCapacity = 2000
const saveEveryMs = 30_000
/** Past this share of a recording's limits, the inputs so far are replaced by a checkpoint. */
const maxUsage = 0.25
const retryUsage = 0.1

export class ServedCluster {
  readonly cluster: Cluster
  readonly world: ServedWorld
  readonly #run: Run
  readonly #data: DataDirectory | undefined
  readonly #failed: (error: unknown) => void
  readonly #warn: (message: string) => void
  /** Rises after a checkpoint that cannot replace the log, so that not every request takes another. */
  #maxUsage = maxUsage
  #saver: RunSaver
  #timer: ReturnType<typeof setInterval> | undefined
  #isSaving = false
  /** Unlike the recorder's count, it also grows without `--data`, and is never reset. */
  #inputCount = 0

  private constructor(run: Run, data: DataDirectory | undefined, options: ServedOptions) {
    const { speed, failed, downloader, warn = () => {} } = options
    this.#warn = warn
    this.cluster = run.cluster
    this.#run = run
    this.#data = data
    this.#failed = failed
    this.#saver = saverOf(run)
    const firstId = run.recorder.inputs.reduce(
      (next, input) => ('id' in input ? Math.max(next, input.id + 1) : next),
      1,
    )
    const perform = (input: OutsideInput, handlers?: OutsideHandlers) => this.#perform(input, handlers)
    const { simulation } = run.cluster
    const log = { count: () => this.#inputCount, submit: (input: DownloadInput) => this.#storeDownload(input) }
    const downloads = downloader && new DownloadQueue(simulation.trace, downloader, log)
    this.world = new ServedWorld({ simulation, speed, perform, failed, downloads }, firstId)
  }

  static async start(options: ServedOptions): Promise<ServedCluster> {
    const { seed, nodes, topology, warn = () => {} } = options
    const data = options.data === undefined ? undefined : new DataDirectory(options.data, warn)
    try {
      const stored = data?.read()
      if (stored) checkFlags(options.given ?? {}, stored, options.data ?? '')
      const recording: Recording = stored ?? {
        version: 2,
        seed,
        topology: topologyOf(nodes, topology, options.kubernetesVersion),
        inputs: [],
        untilMs: ageMs,
      }
      // Clients such as k9s compute ages by their own clock. A recording cannot shift its calendar: see move-to-present.ts.
      const clockOffsetMs = data ? 0 : presentMs() - ageMs
      const { run, isBehind = false }: Opened = !data
        ? await openRun(recording, driverFor(recording, { clockOffsetMs }))
        : await (stored ? openStored(stored, data, warn) : bootInPresent(recording))
      onNewRunaway(run.cluster.simulation.trace, (runaway) =>
        warn(
          `${runawayMessage(runaway)}. To stop it, ${runaway.command ? `run this against the served cluster:\n  ${runaway.command}` : 'end its process.'}`,
        ),
      )
      const served = new ServedCluster(run, data, options)
      data?.reset(await served.#recording('fresh'))
      if (data) served.#timer = setInterval(() => served.#saveSoon(), saveEveryMs)
      // Booting took real time, and so does catching up with it.
      const lagMs = (): number => (isBehind ? 0 : Math.max(0, presentMs() - clockOffsetMs - run.nowMs))
      await served.world.pass(lagMs())
      served.world.start(lagMs())
      return served
    } catch (error) {
      data?.close()
      throw error
    }
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer)
    try {
      await this.world.stop()
      this.#data?.save(await this.#recording('fresh'))
    } finally {
      this.#data?.close()
    }
  }

  #storeDownload(input: DownloadInput): void {
    this.#run.submit(input)
    this.#inputCount++
    this.#data?.append({ ...input, atMs: this.#run.nowMs })
  }

  #perform(input: OutsideInput, handlers: OutsideHandlers | undefined): void {
    const run = this.#run
    this.#inputCount++
    if (!this.#data) return run.laptop.outside.perform(input, handlers)
    try {
      run.submit(input, handlers)
    } catch (error) {
      // A stream cannot go on without a part of its input.
      if (input.type === 'upload') this.world.hangUp(input.id)
      return handlers?.onEnd(error as Error)
    }
    this.#data.append({ ...input, atMs: run.nowMs })
    if (run.recorder.usage > this.#maxUsage) this.#saveSoon()
  }

  #saveSoon(): void {
    if (this.#isSaving) return
    this.#isSaving = true
    this.world.inTurn(() => this.#save()).catch(this.#failed)
  }

  async #save(): Promise<void> {
    const run = this.#run
    const isFull = run.recorder.usage > this.#maxUsage
    const recording = await this.#recording(isFull ? 'fresh' : 'recent')
    this.#isSaving = false
    if (!isFull) return this.#data?.save(recording)
    const { decoded, unreadable } = await decodeCheckpoint(recording, 'checkpoint')
    if (decoded?.checkpoint.inputCount !== recording.inputs.length) {
      const reason = unreadable ? `cannot be read (${unreadable.message})` : 'would be too large'
      const percent = Math.round(run.recorder.usage * 100)
      this.#warn(
        `the log is kept, because a new checkpoint ${reason}. It is ${percent}% full, and a full log rejects requests`,
      )
      this.#maxUsage = run.recorder.usage + retryUsage
      return this.#data?.save(recording)
    }
    this.#maxUsage = maxUsage
    run.truncate(decoded.checkpoint)
    this.#saver = saverOf(run)
    this.#data?.reset(run.recording())
  }

  async #recording(freshness: 'fresh' | 'recent'): Promise<Recording> {
    return (await this.#saver.save(freshness)).result
  }
}

/** A replay boots at the start of the calendar, so this cluster is stored as a checkpoint from the beginning. */
async function bootInPresent(recording: Recording): Promise<Opened> {
  const startMs = Math.max(0, presentMs() - ageMs)
  const driver = driverFor(recording, { issuedAtMs: startMs })
  const cluster = driver.createCluster(startMs)
  cluster.powerOn()
  await driver.runTo(startMs + bootLimitMs, () => cluster.booted)
  const run = await moveToPresent(new Run(cluster, await driver.createLaptop(cluster), recording), driverFor(recording))
  if (!run) throw new Error('this cluster is too large for --data. Use fewer nodes')
  return { run }
}

async function openStored(recording: Recording, data: DataDirectory, warn: (message: string) => void): Promise<Opened> {
  const { run, replayed, unreadable = [] } = await openRun(recording, driverFor(recording))
  checkBase(recording, unreadable)
  const problems = unreadable.map(describeUnreadable)
  if (replayed === 'different') problems.push('some stored requests have other results in this release')
  if (problems.length > 0) data.preserve(problems.join('; '), unreadable.length > 0 ? 'damaged' : 'original')
  const gapMs = presentMs() - run.nowMs
  if (gapMs <= maxLagMs) return { run }
  const moved = gapMs <= maxGapMs ? await moveToPresent(run, driverFor(recording)) : undefined
  if (!moved)
    warn(
      `the stored cluster's clock is ${Math.round(gapMs / 86_400_000)} days behind, so clients show ages that are too high`,
    )
  return { run: moved ?? run, isBehind: !moved }
}

/** The base may have replaced the log. Without it or a later checkpoint, clients would write to an empty cluster. */
function checkBase(recording: Recording, all: readonly UnreadableCheckpoint[]): void {
  const unreadable = all.find(({ field }) => field === 'base')
  const hasLatest = isWithin(recording.checkpoint, recording) && all.every(({ field }) => field === 'base')
  if (!unreadable || hasLatest) return
  const remedy = unreadable.cause === 'damaged' ? 'Restore them from a backup' : 'Use the release that wrote them'
  throw new Error(
    `${describeUnreadable(unreadable)}. The files are unchanged. ${remedy}, or choose another --data directory`,
  )
}

function describeUnreadable({ field, message }: UnreadableCheckpoint): string {
  return `the stored run's ${field === 'base' ? 'base' : 'latest'} checkpoint cannot be read (${message})`
}

function saverOf(run: Run): RunSaver {
  return new RunSaver(
    run,
    () => performance.now(),
    () => undefined,
  )
}

function driverFor(
  { seed, topology }: Recording,
  calendar: Pick<ClusterOptions, 'clockOffsetMs' | 'issuedAtMs'> = {},
): RunDriver {
  let cluster: Cluster
  return {
    createCluster: (startMs) => {
      cluster = new Cluster({ seed, topology, startMs, settle, traceCapacity, ...calendar })
      return cluster
    },
    createLaptop: async (_, shells) => new Laptop(cluster, { names: () => [] }, () => {}, shells),
    runTo: (untilMs, isDone) => cluster.simulation.run(untilMs, isDone),
    platform: { settle, nowMs: () => performance.now(), pause: () => Promise.resolve() },
    giveWay: () => undefined,
  }
}
