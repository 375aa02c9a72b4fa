// Runs an author's manifests and commands on a paused cluster. Time advances in fixed strides, so that the run does not
// depend on the speed of the reader's machine.

import { loadSyntax, parseLoad } from '../../common/figure/load-step.ts'
import { parseTrafficTarget } from '../../common/figure/script-syntax.ts'
import { defaultRequestsPerSecond } from '../../src/bridge/traffic-rate.ts'
import type { PlayerText } from '../../src/i18n/core/player.ts'
import { applyCommand, type Cue } from '../../src/state/time/cues.ts'
import type { DocumentResult } from '../../workers/contract/documents.ts'
import type { Fault, TrafficFault } from '../../workers/contract/fault.ts'
import type { TerminalOutput } from '../../workers/contract/terminal.ts'
import type { SequenceModel } from '../../workers/contract/view-models/sequence.ts'
import type { ViewName, ViewResult } from '../../workers/contract/view-models/view-result.ts'
import type { PodView } from '../../workers/contract/views.ts'
import { withoutParserLocation } from './manifest-error.ts'
import { isWatch, type ScriptStep } from './script.ts'

/** The widget's worker, or the cluster of `wheelhouse render`. Both get the same inputs at the same times. */
export type ScriptCluster = {
  headMs(): number
  /** Resolves once the frame of that time has arrived. */
  seek(atMs: number): Promise<void>
  pods(): readonly PodView[]
  /** Returns a function that unsubscribes. */
  onOutput(listener: (output: TerminalOutput) => void): () => void
  apply(yaml: string, file: string): Promise<readonly DocumentResult[]>
  exec(line: string): Promise<number>
  interrupt(): Promise<void>
  closeTerminal(): Promise<void>
  chaos(fault: Fault): Promise<void>
}

// All durations are in simulated time.
const strideMs = 1000
const commandLimitMs = 600_000
const interruptLimitMs = 3000
const settleLimitMs = 30_000
/** Pods count as settled after this many strides without a change. */
const quietStrides = 3
/** Traffic runs this long before the next step, so that its chart shows the normal state first. */
const trafficLeadMs = 10_000
const maxErrorLength = 600
const refusal = /\(Forbidden\)|denied (the )?request|is immutable/

export function fileNameOf(index: number): string {
  return index === 0 ? 'manifest.yaml' : `manifest-${index + 1}.yaml`
}

type ScriptResult = {
  readonly problems: readonly string[]
  /** The line in the fence of each problem that has one. */
  readonly lines: ReadonlyMap<string, number>
  readonly refusals: readonly string[]
  readonly cues: readonly Cue[]
}
type Failure = { readonly message: string; readonly line: number | undefined }
type Print = (text: string, atMs?: number, isError?: boolean) => void

/**
 * Runs every step, also after a failure. Its manifests are numbered from `firstFile`.
 * With `showsOutput`, a manifest that a policy refuses is listed in `refusals`: it is a result, and not the author's mistake.
 */
export async function runScript(
  cluster: ScriptCluster,
  steps: readonly ScriptStep[],
  text: PlayerText,
  firstFile = 0,
  showsOutput = false,
): Promise<ScriptResult> {
  const problems: string[] = []
  const lines = new Map<string, number>()
  const refusals: string[] = []
  const cues: Cue[] = []
  let files = firstFile
  for (const step of steps) {
    await advance(cluster)
    const file = step.type === 'yaml' && fileNameOf(files++)
    const output: Cue['output'][number][] = []
    const print: Print = (text, atMs = cluster.headMs(), isError = false) =>
      void output.push({ atMs, text, ...(isError && { isError }) })
    const command = file ? applyCommand(file) : step.text
    const { caption = '', excerpts } = step
    if (!step.isUnclosed) cues.push({ atMs: cluster.headMs(), command, caption, output, excerpts, line: step.line })
    const failed = (message: string): Failure => ({ message, line: step.line })
    const running = file
      ? apply(cluster, step, file, text, print)
      : (step.type === 'load' ? setLoad : exec)(cluster, step, text, print).then((messages) => messages.map(failed))
    const failures = await running.catch((error: unknown) => [failed(messageOf(error))])
    for (const { message, line } of failures) {
      const located = line ? `${text.line(line)}: ${message}` : message
      if (file && showsOutput && refusal.test(message)) refusals.push(located)
      else problems.push(located)
      if (line) lines.set(located, line)
    }
    const isFileMissing = failures.some(({ message }) => /the path ".*" does not exist/.test(message))
    if (isFileMissing && files > 0) problems.push(text.alreadyApplied)
    await settle(cluster)
  }
  return { problems, lines, refusals, cues }
}

/** A sequence ends in its result, which can come after the pods have settled, as when a readiness probe passes. */
export async function awaitConclusion(
  cluster: ScriptCluster,
  query: (name: ViewName) => Promise<ViewResult>,
): Promise<void> {
  for (let ms = 0; ms < settleLimitMs; ms += strideMs) {
    const { content } = await query({ type: 'sequence', subject: '' })
    if (!(content?.model as SequenceModel | undefined)?.isOpen) return
    await advance(cluster)
  }
}

/** Returns the errors. */
export async function startTraffic(cluster: ScriptCluster, written: string, text: PlayerText): Promise<string[]> {
  const target = parseTrafficTarget(written)
  if (!target) return [text.badTraffic(written)]
  await awaitProbes(cluster)
  try {
    await finish(cluster, cluster.chaos({ type: 'traffic', target, perSecond: defaultRequestsPerSecond }))
  } catch (error) {
    return [messageOf(error)]
  }
  await cluster.seek(cluster.headMs() + trafficLeadMs)
  return []
}

/** Throws if the step has a mistake. */
export function loadOf({ text: line, traffic = '' }: ScriptStep, text: PlayerText): TrafficFault {
  const load = parseLoad(line, traffic)
  if (typeof load !== 'string') return load
  throw new Error(load === 'invalid' ? text.badLoad(line, loadSyntax) : text.noLoadTarget(line))
}

async function setLoad(cluster: ScriptCluster, step: ScriptStep, text: PlayerText): Promise<string[]> {
  const load = loadOf(step, text)
  if (!step.traffic) await awaitProbes(cluster)
  await finish(cluster, cluster.chaos(load))
  return []
}

/** Requests that fail while the setup's pods start would be taken for a result of the played steps. */
async function awaitProbes(cluster: ScriptCluster): Promise<void> {
  for (let ms = 0; ms < settleLimitMs && cluster.pods().some(awaitsProbe); ms += strideMs) await advance(cluster)
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

async function apply(
  cluster: ScriptCluster,
  { text: yaml, line: first }: ScriptStep,
  file: string,
  text: PlayerText,
  print: Print,
): Promise<Failure[]> {
  const results = await finish(cluster, cluster.apply(yaml, file))
  if (!results) return [{ message: text.timedOut(file), line: first }]
  for (const { message } of results) print(`${message}\n`)
  // An unclosed bracket is reported after the last line.
  const lineCount = yaml.trimEnd().split('\n').length
  const failureAt = (line: number, message: string): Failure =>
    first
      ? { message: withoutParserLocation(message), line: first + Math.min(line, lineCount) - 1 }
      : { message: `${text.location(file, line)}: ${message}`, line: undefined }
  return results
    .filter(({ outcome }) => outcome === 'invalid' || outcome === 'failed')
    .map(({ line, problems, message }) => failureAt(problems[0]?.line ?? line, message))
}

async function exec(
  cluster: ScriptCluster,
  { text: line, isUnclosed }: ScriptStep,
  text: PlayerText,
  print: Print,
): Promise<string[]> {
  if (isUnclosed) return [text.unclosed(line)]
  let stderr = ''
  const stop = cluster.onOutput((output) => {
    if (!output.event) print(output.text, output.atMs, output.stream === 'stderr')
    if (output.stream === 'stderr') stderr = `${stderr}${output.text}`.slice(0, maxErrorLength)
  })
  const running = cluster.exec(line)
  const code = await finish(cluster, running, isWatch(line) ? settleLimitMs : commandLimitMs).finally(stop)
  if (code === 0) return []
  if (code !== undefined)
    return [[text.exited(line, code), stderr.trim(), text.intendedFailure].filter(Boolean).join('\n')]
  await cluster.interrupt()
  // An editor or an inner shell survives Ctrl-C, and would block every later command.
  if ((await finish(cluster, running, interruptLimitMs)) === undefined) await cluster.closeTerminal()
  return isWatch(line) ? [] : [`${text.timedOut(line)}\n${text.noInput}`]
}

/** Advances time until the task ends. Undefined: it ran into the limit. */
async function finish<T>(cluster: ScriptCluster, task: Promise<T>, limitMs = commandLimitMs): Promise<T | undefined> {
  const state = { isDone: false }
  const done = (): void => {
    state.isDone = true
  }
  void task.then(done, done)
  for (let ms = 0; !state.isDone && ms < limitMs; ms += strideMs) await advance(cluster)
  return state.isDone ? task : undefined
}

async function settle(cluster: ScriptCluster): Promise<void> {
  let before = ''
  for (let ms = 0, quiet = 0; quiet < quietStrides && ms < settleLimitMs; ms += strideMs) {
    await advance(cluster)
    const pods = cluster
      .pods()
      .map(({ status }) => status)
      .sort()
      .join()
    quiet = pods === before && !/Pending|Creating|Init|Terminating/.test(pods) ? quiet + 1 : 0
    before = pods
  }
}

function awaitsProbe({ status, ready, containers }: PodView): boolean {
  return status === 'Running' && ready < containers
}

function advance(cluster: ScriptCluster): Promise<void> {
  return cluster.seek(cluster.headMs() + strideMs)
}
