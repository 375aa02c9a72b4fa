// The SDK's cluster: a Playground, as the page has one, whose virtual time moves only as far as each call needs.

import { withoutCredentials } from '../../common/recording/credentials.ts'
import { checkChange } from '../../common/recording/machine-rules.ts'
import type { SecretMask } from '../../common/recording/secrets.ts'
import { encodeBase64 } from '../apimachinery/base64.ts'
import type { DocumentResult } from '../contract/documents.ts'
import type { Problem as Finding } from '../contract/problems.ts'
import type { TerminalOutput } from '../contract/terminal.ts'
import type { MachineChange, TopologyMachine } from '../contract/topology.ts'
import { posixQuote } from '../os/shell/syntax/quoting.ts'
import { describeRunaway } from '../playground/describe-runaway.ts'
import { noEffectFilter } from '../playground/no-effect-filter.ts'
import { pendingOutcome } from '../playground/outcome.ts'
import type { Surroundings } from '../playground/playback/timekeeper.ts'
import { Playground } from '../playground/playground.ts'
import { EndNames } from '../playground/projection/end-names.ts'
import { traceLine } from '../playground/projection/trace-line.ts'
import type { Input } from '../playground/recorder.ts'
import { runawayReportIn } from '../playground/runaways.ts'
import type { Simulation } from '../simulation/simulation.ts'
import type {
  ApiObject,
  AppliedObject,
  ApplyOptions,
  Cluster,
  ClusterOptions,
  Duration,
  ExecOptions,
  ExecResult,
  Fault,
  ImageDefinition,
  InstallOptions,
  Listener,
  ListenOptions,
  MachineInfo,
  MachineOptions,
  MachineSettings,
  Problem,
  ProblemsOptions,
  Rehearsal,
  RehearseOptions,
  Report,
  Series,
  Source,
  Traffic,
  TrafficOptions,
  TrafficTotals,
} from './api.ts'
import { checkFault, durationMs, endMs, initialRecording, rehearsalPlan, trafficFault } from './arguments.ts'
import { downloaderOf } from './downloader.ts'
import { imageLabels } from './image-definition.ts'
import type { Installation } from './install/installation.ts'
import { checkKeys, invalid } from './invalid-argument.ts'
import { additionOf, infoOf, machineNamed, updateOf } from './machine-options.ts'
import { plainProblem } from './plain-problem.ts'
import { ProgramBudget } from './program-budget.ts'
import { onNewRunaway } from './runaway-warnings.ts'

/** What differs between Node and a browser. */
export type Platform = Pick<Surroundings, 'settle' | 'nowMs' | 'pause'> & {
  /** Serves the API and runs the playground against the wall clock. */
  listen(target: ListenTarget, options: ListenOptions): Promise<Listener>
}
export type ListenTarget = {
  readonly playground: Playground
  readonly simulation: Simulation
  fail(error: unknown): void
}
/** An input that has started. */
type Running<T> = { isDone: boolean; readonly result: Promise<T> }

const defaultTimeoutMs = 3_600_000
/** How long a command that timed out may take to handle Ctrl-C before its shell is closed. */
const interruptGraceMs = 5000
/** The exit code of timeout(1). */
const timedOutCode = 124
/** Longer than the timeouts of a name lookup and a request together. */
const drainLimitMs = 5000
const pollMs = 2

export class Session implements Cluster {
  replayed: Cluster['replayed'] = 'unknown'
  unreadableCheckpoints: Cluster['unreadableCheckpoints'] = []
  /** A saved run with an unreadable checkpoint. Every later save holds it, because a program may overwrite its only copy. */
  #original: unknown
  readonly #platform: Platform
  readonly #playground: Playground
  readonly #objects = new Map<string, unknown>()
  #simulation!: Simulation
  #machines!: ReadonlyMap<string, TopologyMachine>
  #output: TerminalOutput[] | undefined
  #listener: Listener | undefined
  #installation: Installation | undefined
  #queue: Promise<unknown> = Promise.resolve()
  /** Of the current call. A cluster that listens runs at its own pace, and has none. */
  #budget: ProgramBudget | undefined
  /** Why no call can succeed any more. */
  #stopReason: unknown
  readonly #stopped = pendingOutcome<void>()

  readonly #filterNoEffect = noEffectFilter()

  private constructor(platform: Platform, options: ClusterOptions) {
    this.#platform = platform
    this.#playground = new Playground({
      ...platform,
      fail: (error) => this.#stop(error),
      onCluster: ({ simulation, machines }) => {
        this.#machines = machines
        this.#observe(simulation, options)
      },
    })
  }

  static async start(platform: Platform, options: ClusterOptions): Promise<Session> {
    const recording = initialRecording(options)
    const session = new Session(platform, options)
    const downloader =
      options.download &&
      downloaderOf(options.download, session.#stopped.outcome.result, (error) => session.#stop(error))
    session.#playground.onOutput = (output) => session.#output?.push(output)
    session.replayed = await session.#playground.start(recording, undefined, downloader)
    session.#checkRunning()
    if (options.restore !== undefined) {
      const file = JSON.parse(options.restore.trimStart()) as { readonly original?: unknown }
      session.unreadableCheckpoints = await session.#playground.unreadableCheckpoints()
      session.#original = session.unreadableCheckpoints.length > 0 ? file : file.original
    }
    return session
  }

  get nowMs(): number {
    return this.#simulation.agenda.nowMs
  }

  apply(manifest: string, options: ApplyOptions = {}): Promise<AppliedObject[]> {
    return this.#enqueue(async () => {
      if (typeof manifest !== 'string') invalid('manifest', 'a string', manifest)
      checkKeys(options, ['file'])
      const { file = 'manifest.yaml' } = options
      if (typeof file !== 'string' || file === '' || file.length > 300)
        invalid('file', 'a file name of at most 300 characters', file)
      const input = { type: 'apply', text: manifest, file, dryRun: false } as const
      const running = await this.#submit<readonly DocumentResult[]>(input)
      if (!(await this.#waitFor(running, defaultTimeoutMs))) throw new Error('apply timed out after 1h of virtual time')
      const applied: AppliedObject[] = []
      const errors: string[] = []
      for (const { kind, name, namespace, outcome, line, message } of await running.result)
        if (outcome === 'invalid' || outcome === 'failed') errors.push(`document at line ${line}: ${message}`)
        else applied.push({ kind, name, namespace, outcome })
      if (errors.length > 0) throw new Error(errors.join('\n'))
      if (applied.length === 0) throw new Error('no objects passed to apply')
      return applied
    })
  }

  exec(command: string, options: ExecOptions = {}): Promise<ExecResult> {
    return this.#enqueue(async () => {
      if (typeof command !== 'string') invalid('command', 'a string', command)
      checkKeys(options, ['timeout'])
      const timeoutMs = durationMs('timeout', options.timeout ?? defaultTimeoutMs)
      const output: TerminalOutput[] = []
      this.#output = output
      try {
        // The shell is interactive. Through eval, an open quote is a syntax error and a read of stdin gets EOF.
        const line = `eval ${posixQuote(command)} </dev/null`
        const running = await this.#submit<number>({ type: 'exec', line })
        if (await this.#waitFor(running, timeoutMs)) return execResult(output, await running.result)
        await this.#playground.interrupt()
        if (!(await this.#waitFor(running, interruptGraceMs))) await this.#playground.closeTerminal(0)
        output.push({ stream: 'stderr', text: `command timed out after ${timeoutMs / 1000}s of virtual time\n` })
        return execResult(output, timedOutCode)
      } finally {
        this.#output = undefined
        if (this.#budget?.error) await this.#playground.closeTerminal(0)
      }
    })
  }

  advance(duration: Duration): Promise<void> {
    return this.#enqueue(() => this.#run(endMs('duration', duration, this.nowMs), () => false))
  }

  chaos(fault: Fault): Promise<void> {
    return this.#enqueue(() => {
      checkFault(fault, this.#simulation)
      return this.#playground.chaos({ ...fault })
    })
  }

  sendTraffic(target: string, options: TrafficOptions = {}): Promise<Traffic> {
    return this.#enqueue(async () => {
      const fault = trafficFault(target, options)
      await this.#playground.chaos(fault)
      const flow = this.#playground.trafficFlows.findLast((one) => one.fault.target === fault.target)
      if (!flow) throw new Error(`the traffic to ${target} did not start`)
      const totals = (): TrafficTotals => ({ ...flow.totalsAt(this.nowMs), latencyMs: flow.latencies() })
      const stop = async (): Promise<TrafficTotals> => {
        if (flow.fault.perSecond > 0) await this.#playground.chaos({ ...fault, perSecond: 0 })
        if (flow.inFlight > 0) await this.#run(this.nowMs + drainLimitMs, () => flow.inFlight === 0)
        return totals()
      }
      return { totals: () => this.#enqueue(async () => totals()), stop: () => this.#enqueue(stop) }
    })
  }

  series(name: string): Promise<Series> {
    return this.#enqueue(async () => (await import('./series.ts')).seriesOf(this.#playground, name))
  }

  problems(options: ProblemsOptions = {}): Promise<Problem[]> {
    return this.#enqueueOpenEnded(async () =>
      (await this.#findings(options)).map((one) => plainProblem(one, this.#mask)),
    )
  }

  install(sources: readonly Source[], options: InstallOptions = {}): Promise<void> {
    return this.#enqueueOpenEnded(async () =>
      (await this.#loadInstallation()).install(sources, options).finally(() => this.#checkRunning()),
    )
  }

  report(options: ProblemsOptions = {}): Promise<Report> {
    return this.#enqueueOpenEnded(async () =>
      (await this.#loadInstallation()).report(await this.#findings(options), this.#mask),
    )
  }

  /** For all that the session tells of the cluster unasked. The output of a command is not masked. */
  readonly #mask: SecretMask = (text) => (this.#playground.secretMask ?? withoutCredentials)(text)

  async #loadInstallation(): Promise<Installation> {
    const run = { playground: this.#playground, simulation: this.#simulation, isCanceled: this.#isStopped }
    this.#installation ??= await (await import('./install/installation.ts')).Installation.open(run)
    return this.#installation
  }

  async #findings(options: ProblemsOptions): Promise<readonly Finding[]> {
    checkKeys(options, ['settle', 'traffic'])
    for (const key of ['settle', 'traffic'] as const)
      if (typeof (options[key] ?? false) !== 'boolean') invalid(key, 'true or false', options[key])
    const run = { playground: this.#playground, simulation: this.#simulation, isCanceled: this.#isStopped }
    if (options.settle) {
      const { settle } = await import('../playground/rehearsal/settle.ts')
      await settle(run).finally(() => this.#checkRunning())
    }
    if (!options.traffic) return this.#playground.problems()
    const { problemsUnderTraffic } = await import('../playground/rehearsal/problems-under-traffic.ts')
    return problemsUnderTraffic(run).finally(() => this.#checkRunning())
  }

  rehearse(options: RehearseOptions = {}): Promise<Rehearsal[]> {
    return this.#enqueue(async () => {
      const { scenarios, namespace } = rehearsalPlan(options, this.#simulation)
      const { rehearse } = await import('../playground/rehearsal/rehearse.ts')
      const platform = { ...this.#platform, isCanceled: this.#isStopped }
      const run = await this.#playground.recording()
      const { appliedOutside } = await import('../playground/rehearsal/applied-outside.ts')
      const extra = options.includeApplied ? await appliedOutside(this.#playground, this.#simulation, namespace) : []
      const results: Rehearsal[] = []
      for (const scenario of scenarios) {
        const { result } = await rehearse(platform, run, scenario, namespace, extra).finally(() => this.#checkRunning())
        results.push({ ...result, message: this.#mask(result.message.en), standIns: [...result.standIns] })
      }
      return results
    })
  }

  machines(): Promise<MachineInfo[]> {
    return this.#enqueue(async () => [...this.#machines.values()].map(infoOf))
  }

  addMachine(options: MachineOptions = {}): Promise<MachineInfo> {
    return this.#changeMachine((machines) => additionOf(machines, options))
  }

  updateMachine(name: string, settings: MachineSettings): Promise<MachineInfo> {
    return this.#changeMachine((machines) => updateOf(machines, name, settings))
  }

  async removeMachine(name: string): Promise<void> {
    await this.#changeMachine((machines) => ({ action: 'remove', machine: machineNamed(machines, name) }))
  }

  #changeMachine(changeOf: (machines: readonly TopologyMachine[]) => MachineChange): Promise<MachineInfo> {
    return this.#enqueue(async () => {
      const machines = [...this.#machines.values()]
      const change = changeOf(machines)
      checkChange(machines, change)
      const running = await this.#submit<string>({ type: 'machine', change })
      const error = (await this.#waitFor(running, defaultTimeoutMs)) ? await running.result : 'timed out'
      if (error !== '') throw new Error(`${change.machine.name} was changed, but its Node object was not: ${error}`)
      return infoOf(change.machine)
    })
  }

  writeFile(name: string, content: string | Uint8Array): Promise<void> {
    return this.#enqueue(async () => {
      if (typeof name !== 'string' || /(^|\/)\.*(\/|$)|\p{Cc}/u.test(name))
        invalid('name', 'the path of a file below the home directory, such as "app/pod.yaml"', name)
      if (typeof content !== 'string' && !ArrayBuffer.isView(content)) invalid('content', 'text or bytes', content)
      await this.#playground.putFile(name, encodeBase64(typeof content === 'string' ? content : escapeBytes(content)))
    })
  }

  registerImage(name: string, definition: ImageDefinition = {}): Promise<void> {
    return this.#enqueue(async () => {
      await this.#submit({ type: 'image', name, labels: imageLabels(name, definition) })
    })
  }

  objects(): Promise<ApiObject[]> {
    // Components share these objects by reference, so the caller gets copies.
    return this.#enqueue(async () => [...this.#objects.values()].map((object) => JSON.parse(JSON.stringify(object))))
  }

  save(): Promise<string> {
    return this.#enqueue(
      async () => `${JSON.stringify({ ...(await this.#playground.recording()), original: this.#original })}\n`,
    )
  }

  listen(options: ListenOptions = {}): Promise<Listener> {
    return this.#enqueue(async () => {
      if (this.#listener) throw new Error(`the cluster is already listening at ${this.#listener.url}`)
      const fail = (error: unknown): void => this.#stop(error)
      const target = { playground: this.#playground, simulation: this.#simulation, fail }
      const listener = await this.#platform.listen(target, options)
      this.#listener = listener
      const close = async (): Promise<void> => {
        await listener.close()
        if (this.#listener === listener) this.#listener = undefined
      }
      return { ...listener, close }
    })
  }

  async close(): Promise<void> {
    this.#stop(new Error('the cluster is closed'))
    await this.#queue
    await this.#listener?.close()
    this.#listener = undefined
  }

  #observe(simulation: Simulation, { onTrace, onNoEffect, onRunaway }: ClusterOptions): void {
    this.#simulation = simulation
    this.#objects.clear()
    simulation.programs.onOverload = (subject, cpuMs) => this.#budget?.spend(subject, cpuMs)
    onNewRunaway(simulation.trace, (runaway) => {
      try {
        onRunaway?.({ ...runaway })
      } catch (error) {
        this.#stop(error)
      }
    })
    const names = new EndNames()
    simulation.trace.subscribe((record) => {
      if (record.type === 'write' && record.verb === 'deleted') this.#objects.delete(record.ref.uid)
      else if (record.type === 'write') this.#objects.set(record.ref.uid, record.object)
      const report = runawayReportIn(record)
      if (report) this.#budget?.spendWrites(describeRunaway(simulation.trace, report), report.writes)
      try {
        const skipped = onNoEffect && this.#filterNoEffect(record)
        if (skipped) {
          const { gap, feature } = skipped
          const masked = {
            feature: this.#mask(feature),
            ...(gap && { gap: { ...gap, message: this.#mask(gap.message) } }),
          }
          onNoEffect({ ...skipped, ...masked })
        }
        if (!onTrace || record.type === 'state') return
        const { atMs, source, text } = traceLine(record, 0, names)
        // A write's line only names its object.
        onTrace({ atMs, source, text: record.type === 'write' ? text : this.#mask(text) })
      } catch (error) {
        // Thrown here, it would crash the component that wrote the record.
        this.#stop(error)
      }
    })
  }

  async #submit<T>(input: Input): Promise<Running<T>> {
    const { result } = await this.#playground.submit(input)
    const running = { isDone: false, result: result as Promise<T> }
    const finish = (): void => {
      running.isDone = true
    }
    result.then(finish, finish)
    return running
  }

  /** Returns whether the input finished in time. */
  async #waitFor(running: Running<unknown>, timeoutMs: number): Promise<boolean> {
    const deadlineMs = this.nowMs + timeoutMs
    // The command may be waiting for an outside client, so a listener keeps its pace.
    while (this.#listener && !running.isDone && this.nowMs < deadlineMs) {
      await this.#platform.pause(pollMs)
      this.#checkRunning()
    }
    // Even a run of no length delivers the remaining output.
    await this.#run(running.isDone ? this.nowMs : deadlineMs, () => running.isDone)
    return running.isDone
  }

  async #run(untilMs: number, isDone: () => boolean): Promise<void> {
    await this.#playground.runUntil(untilMs, () => isDone() || this.#isStopped())
    this.#checkRunning()
  }

  #enqueueOpenEnded<T>(call: () => Promise<T>): Promise<T> {
    return this.#enqueue(call, true)
  }

  #enqueue<T>(call: () => Promise<T>, isOpenEnded = false): Promise<T> {
    const result = this.#queue.then(() => {
      this.#budget = this.#listener ? undefined : new ProgramBudget(isOpenEnded)
      this.#checkRunning()
      return call()
    })
    this.#queue = result.catch(() => undefined)
    return result
  }

  #stop(reason: unknown): void {
    this.#stopReason ??= reason
    this.#stopped.settle()
  }

  readonly #isStopped = (): boolean => this.#stopReason !== undefined || this.#budget?.error !== undefined

  #checkRunning(): void {
    if (this.#stopReason !== undefined) throw this.#stopReason
    if (this.#budget?.error) throw this.#budget.error
  }
}

/** The simulation's files are strings in which U+DC80 to U+DCFF stand for single bytes. */
function escapeBytes(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => String.fromCharCode(byte < 0x80 ? byte : 0xdc00 + byte)).join('')
}

function execResult(output: readonly TerminalOutput[], exitCode: number): ExecResult {
  const result = { stdout: '', stderr: '', exitCode }
  // OSC 777 sequences are messages from the shell to the page's terminal.
  for (const { stream, text, terminal } of output)
    if (!terminal && !text.startsWith('\x1b]777;')) result[stream] += text
  return result
}
