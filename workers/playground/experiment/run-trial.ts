// Repeats an episode of the user's run with another value, and measures it.
import { isChange } from '#common/lesson/engine/learner-inputs.ts'
import { withAt } from '../../apimachinery/with-at.ts'
import type { Topic, TrialNumbers, TrialOutcome, TrialRequest, TrialResult } from '../../contract/experiment.ts'
import type { RecordedInput, Recording } from '../../contract/recording.ts'
import type { Input } from '../recorder.ts'
import { Application } from '../rehearsal/application.ts'
import { resultSince } from '../series/action-results.ts'
import type { RequestSeries } from '../series/request-series.ts'
import { keyOfSubject, type SubjectSeries } from '../series/series-store.ts'
import { type Command, Trial, type TrialPlatform } from '../trial/trial.ts'
import { queryChart } from '../views/chart/query-chart.ts'

/** Longer than an autoscaler takes to react, or than other workloads, such as CoreDNS, tolerate a lost node. */
const patiencesMs: Readonly<Record<Topic, number>> = { rollout: 150_000, load: 150_000, node: 360_000 }
const waitLimitMs = 900_000
const quietMs = 10_000
const leadInMs = 5000
/** The exit code after Ctrl-C. */
const interrupted = 130

export async function runTrial(platform: TrialPlatform, request: TrialRequest): Promise<TrialResult> {
  const trial = new ExperimentTrial(platform, request)
  await trial.openStart(reseeded(request))
  const outcome = await trial.repeat()
  const [namespace] = request.subject.name.split('/')
  const standIns = trial.standInImagesOf(new Application(trial.simulation, namespace).pods())
  const shown = request.seedOffset === 0 && outcome.type !== 'unused' && (await trial.shown())
  return { outcome, standIns, ...(shown && { shown }) }
}

/** Another seed keeps the names, which commands spell out. It places the pods anew, because that decides much. */
function reseeded({ recording, seedOffset }: TrialRequest): Recording {
  if (seedOffset === 0) return recording
  const choices = recording.choices?.filter(([, key]) => !/^(node|pod-ip) /.test(key)) ?? []
  return { ...recording, seed: recording.seed + seedOffset, choices }
}

type Repeated = { readonly input: RecordedInput; readonly command: Command; readonly endMs: number | undefined }

class ExperimentTrial extends Trial {
  readonly #request: TrialRequest
  /** The changes that have been performed. */
  readonly #repeated: Repeated[] = []
  /** How much later than in the original things happen. */
  #delayMs = 0
  #actionAtMs: number | undefined

  constructor(platform: TrialPlatform, request: TrialRequest) {
    super(platform)
    this.#request = request
  }

  async repeat(): Promise<TrialOutcome> {
    const { recording, endsMs, episode, variable, value } = this.#request
    const { kind, namespace, name, path, value: from } = variable
    const { inputs } = recording
    let next = this.playground.inputs.length
    // A trial of a watched trial changes what that one has stored.
    while (inputs[next]?.type === 'substitute') await this.submit(bare(inputs[next++] as RecordedInput))
    await this.submit({ type: 'substitute', rule: { kind, namespace, name, path, from, to: value } })
    for (const [index, input] of inputs.entries()) {
      if (index < next || input.atMs > episode.untilMs) continue
      const isFirstAction = this.#actionAtMs === undefined && input.atMs >= episode.result.atMs
      if (isFirstAction && 'newObject' in variable && value !== undefined) {
        const text = JSON.stringify(withAt(variable.newObject, path, value))
        const added = { type: 'apply', text, file: kind, dryRun: false, savesTo: '' } as const
        const command = await this.submit(added)
        this.#repeated.push({ input: { ...added, atMs: 0, result: 0 }, command, endMs: 0 })
      }
      const stop = await this.#reach(input.atMs, isFirstAction && episode.isFromRest)
      if (stop) return stop
      if (isFirstAction) this.#actionAtMs = this.nowMs
      this.#repeated.push({ input, command: await this.submit(bare(input)), endMs: endsMs.get(index) })
    }
    const stop = await this.#reach(episode.untilMs, false)
    if (stop) return stop
    const isUsed = 'newObject' in variable || this.playground.run.laptop.substitutions?.isUsed
    if (!isUsed && JSON.stringify(from) !== JSON.stringify(value)) return { type: 'unused' }
    if (episode.isCutOff) return { type: 'done', numbers: this.#numbers() }
    const commands = this.#repeated.filter(
      ({ input }) => input.type === 'exec' && isChange(input) && input.atMs >= episode.result.atMs,
    )
    await this.#wait(() => commands.every(({ command }) => command.exitCode !== undefined))
    // A command that the user gave up, or that never ended, is a result too.
    const blocked = commands.find(({ command }) => [undefined, interrupted].includes(command.exitCode))
    if (blocked) return { type: 'blocked', input: this.#describe(blocked.input) }
    return (await this.#settle()) ? { type: 'done', numbers: this.#numbers() } : { type: 'unsettled' }
  }

  /** Runs to a time of the original, and waits for what had ended by then. Otherwise a slow value would be measured too early. */
  async #reach(atMs: number, waitsForRest: boolean): Promise<TrialOutcome | undefined> {
    await this.playground.runUntil(Math.max(this.nowMs, atMs + this.#delayMs))
    const running = (): Repeated | undefined =>
      this.#repeated.find(
        ({ command, endMs }) => endMs !== undefined && endMs <= atMs && command.exitCode === undefined,
      )
    await this.#wait(() => !running())
    const blocked = running()
    const failed = this.#repeated.find(
      ({ input, command }) => isChange(input) && input.result === 0 && command.exitCode,
    )
    if (failed)
      return { type: 'failed', input: this.#describe(failed.input), message: this.#mask(failed.command.stderr.trim()) }
    if (blocked) return { type: 'blocked', input: this.#describe(blocked.input) }
    if (waitsForRest) await this.#wait(() => !this.#level('unsettled'))
    this.#delayMs = this.nowMs - atMs
    return undefined
  }

  #settle(): Promise<boolean> {
    return this.#wait(() => {
      const [fromMs, untilMs] = [this.nowMs - quietMs, this.nowMs]
      const isUnsettled = this.#subject?.gauges.get('unsettled')?.between(fromMs, untilMs, 'highest')
      return !isUnsettled && !this.#isWaiting && !this.#requests?.between(fromMs, untilMs).failed
    })
  }

  /** False if the pods stopped changing first, while no wait of Kubernetes was going on. */
  async #wait(isDone: () => boolean): Promise<boolean> {
    const limitMs = this.nowMs + waitLimitMs
    let [state, changedAtMs] = ['', this.nowMs]
    while (!isDone()) {
      const latest = ['wanted', 'existing', 'ready'].map((quantity) => this.#level(quantity)).join()
      if (latest !== state || this.#isWaiting) [state, changedAtMs] = [latest, this.nowMs]
      if (this.nowMs > Math.min(limitMs, changedAtMs + patiencesMs[this.#request.episode.topic])) return false
      await this.playground.runUntil(this.nowMs + 1000)
    }
    return true
  }

  #numbers(): TrialNumbers {
    const [fromMs, untilMs] = [this.#actionAtMs ?? 0, this.nowMs]
    const spanMs = untilMs - fromMs
    const p95Ms = this.#requests?.values({ fromMs, untilMs, stepMs: 5000 }).p95Ms ?? []
    return {
      ...resultSince(fromMs, this.#subject, this.#requests, untilMs),
      p95Ms: Math.max(0, ...p95Ms.map(Number)),
      podMs: spanMs * (this.#subject?.gauges.get('existing')?.between(fromMs, untilMs, 'mean') ?? 0),
      spanMs,
      lastPods: this.#level('existing') ?? 0,
    }
  }

  async shown(): Promise<TrialResult['shown']> {
    const { subject, target } = this.#request
    const [atMs, headMs] = [this.#actionAtMs, this.nowMs]
    if (atMs === undefined) return undefined
    const span = { sinceMs: atMs - leadInMs, atMs: headMs, headMs, spanMs: Number.POSITIVE_INFINITY, showsFuture: true }
    const { store } = this.playground.run.laptop.series
    const chart = queryChart(store, { subject, target, ...span }, (text) => this.#mask(text))
    const recording = await this.playground.recording(undefined, 'none')
    // The substitution ends with the trial.
    const inputs = recording.inputs.map((input) =>
      input.type === 'substitute' ? { ...input, rule: { untilMs: headMs, ...input.rule } } : input,
    )
    return chart && { chart, recording: { ...recording, inputs }, atMs }
  }

  get #subject(): SubjectSeries | undefined {
    return this.playground.run.laptop.series.store.subjects.get(keyOfSubject(this.#request.subject))
  }

  get #requests(): RequestSeries | undefined {
    return this.playground.run.laptop.series.store.requests.get(this.#request.target ?? '')
  }

  get #isWaiting(): boolean {
    return (
      this.#subject?.events.some(
        (event) => event.type === 'wait' && event.wait !== 'no-metrics' && event.untilMs === undefined,
      ) ?? false
    )
  }

  #level(quantity: string): number | undefined {
    return this.#subject?.gauges.get(quantity)?.between(this.nowMs, this.nowMs + 1, 'highest')
  }

  #describe(input: RecordedInput): string {
    return this.#mask(input.type === 'exec' ? input.line : input.type === 'apply' ? input.file : input.type)
  }

  #mask(text: string): string {
    return this.playground.secretMask?.(text) ?? text
  }
}

function bare({ atMs: _, result: __, ...input }: RecordedInput): Input {
  return input
}
