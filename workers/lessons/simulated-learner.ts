// Drives the lesson engine on a Playground, and does what a learner would do.

import { type Mark, newAttempt } from '../../common/lesson/engine/attempt.ts'
import { drive } from '../../common/lesson/engine/drive.ts'
import {
  type DriverEvent,
  type Effect,
  idleState,
  type LessonEvent,
  type LessonState,
} from '../../common/lesson/engine/protocol.ts'
import { isObserved } from '../../common/lesson/lesson-kind.ts'
import { lessonRecording } from '../../common/lesson/lesson-topology.ts'
import { parseViewName } from '../../common/lesson/view-name.ts'
import type { Downloader } from '../contract/download.ts'
import type { Frame } from '../contract/frame.ts'
import type { CheckResult, Lesson, LessonPage, LessonScript, ObservedCommand, RivalPlay } from '../contract/lesson.ts'
import type { Moment } from '../contract/moment.ts'
import type { Problem } from '../contract/problems.ts'
import type { RecordedInput, Recording } from '../contract/recording.ts'
import type { ViewResult } from '../contract/view-models/view-result.ts'
import type { Surroundings } from '../playground/playback/timekeeper.ts'
import { Playground } from '../playground/playground.ts'
import { checkPage, runCheck } from './check-page.ts'
import { resultLines } from './evidence.ts'
import { advance, virtualNow } from './hidden-script.ts'
import { findMoment } from './moment.ts'
import { observeCommands } from './observe-page.ts'
import { playPage, solutionOf } from './play-page.ts'
import { playRival } from './play-rival.ts'
import { setUpPage } from './set-up-page.ts'
import { isSettling } from './settling.ts'
import { Typist } from './typist.ts'
import { collectNeeds } from './unsupported.ts'

/** What a page would draw for a step. `frames` are all those of the run so far, without their messages and text. */
export type StepSnapshot = {
  readonly page: LessonPage
  readonly frames: readonly Frame[]
  readonly view: ViewResult | undefined
}

export type Platform = Omit<Surroundings, 'fail'> & {
  readonly downloader?: Downloader | undefined
  /** Collects the snapshots of steps that name subjects or a view. */
  readonly snapshots?: StepSnapshot[] | undefined
  /** Called after each step's solution, with the time at which the step began. */
  readonly onSolved?: (playground: Playground, sinceMs: number) => Promise<void>
  readonly onFrame?: (frame: Frame) => void
}

type Cluster = { readonly playground: Playground; readonly typist: Typist; readonly frames: readonly Frame[] }

export class SimulatedLearner {
  state: LessonState
  /** The runs that comparisons and controls have left, by the name in the attempt's entry. */
  readonly branches = new Map<string, Recording>()
  readonly #lesson: Lesson
  readonly #platform: Platform
  #cluster: Cluster
  #nowMs = 0
  /** What the foreground scripts have reported since a page was last opened. */
  #foregroundProblems: string[] = []

  private constructor(lesson: Lesson, platform: Platform, cluster: Cluster, state: LessonState) {
    this.state = state
    this.#lesson = lesson
    this.#platform = platform
    this.#cluster = cluster
  }

  /** Boots the cluster. No page is set up until the first `enter`. */
  static async begin(lesson: Lesson, platform: Platform): Promise<SimulatedLearner> {
    const cluster = await openCluster(lesson, platform, lessonRecording(lesson))
    const attempt = newAttempt(lesson.id, lesson, false)
    return new SimulatedLearner(lesson, platform, cluster, { ...idleState, attempt })
  }

  get typist(): Typist {
    return this.#cluster.typist
  }

  get playground(): Playground {
    return this.#cluster.playground
  }

  get inputs(): readonly RecordedInput[] {
    return this.#cluster.playground.inputs
  }

  async recording(): Promise<Recording> {
    return this.#cluster.playground.recording()
  }

  async dispatch(event: LessonEvent): Promise<void> {
    this.#nowMs = await virtualNow(this.#cluster.playground)
    const driver = {
      lesson: this.#lesson,
      state: () => this.state,
      run: () => ({ inputs: this.inputs, nowMs: this.#nowMs }),
      commit: (state: LessonState) => {
        this.state = state
      },
      perform: async (effect: Effect) => {
        const outcome = await this.#perform(effect)
        this.#nowMs = await virtualNow(this.#cluster.playground)
        return outcome
      },
    }
    await drive(driver, event)
  }

  /** Opens a page, accepts the problems of its set-up, and returns them. */
  async enter(page: number, type: 'open' | 'skip-to' = 'open'): Promise<string[]> {
    this.#foregroundProblems = []
    await this.dispatch({ type, page })
    await this.dispatch({ type: 'connected' })
    await this.dispatch({ type: 'start' })
    const problems = this.state.attempt.entries[page]?.result?.problems ?? []
    return [...problems.map(({ script, message }) => `${script}: ${message}`), ...this.#foregroundProblems]
  }

  /** Another learner, who has come as far and then starts the open page again. This one keeps its run. */
  async retried(): Promise<SimulatedLearner> {
    const learner = new SimulatedLearner(this.#lesson, this.#platform, this.#cluster, this.state)
    await learner.dispatch({ type: 'retry' })
    return learner
  }

  /** Replaces the run with its beginning, as Undo does, or a reload that loses the last inputs. */
  async reopenAt(mark: Mark): Promise<void> {
    await this.#rewind(mark)
    this.state = { ...idleState, attempt: this.state.attempt }
    await this.dispatch({ type: 'connected' })
  }

  /** Follows the page's solution or its commands. */
  async solve(page: LessonPage): Promise<string[]> {
    if (page.file?.solution !== undefined) await this.write(page.file.name, page.file.solution)
    return this.type(solutionOf(this.#lesson, page))
  }

  async write(name: string, text: string): Promise<void> {
    const machine = this.#lesson.cluster.login
    await this.#cluster.playground.submit({ type: 'save', name, text, ...(machine && { machine }) })
  }

  /** Returns the messages about what is unsupported. */
  async type(script: string | undefined, afterLine?: (line: string) => Promise<void>): Promise<string[]> {
    if (script === undefined) return []
    const { needs } = await collectNeeds(this.#cluster.playground, () => this.typist.type(script, afterLine))
    // A lesson may show an error on purpose, and says so by quoting it.
    const quoted = this.#lesson.pages.map(({ text, explanation }) => `${text.en}${explanation?.en ?? ''}`).join()
    return needs
      .map(({ message }) => message)
      .filter((line) => !quoted.includes(line.replace(/^-?bash: (line \d+: )?/, '')))
  }

  wait(ms: number): Promise<void> {
    return advance(this.#cluster.playground, ms)
  }

  async check(patience: number | 'wait'): Promise<CheckResult> {
    await this.dispatch({ type: 'check', patience })
    const { attempt, results } = this.state
    const result = results[attempt.page]
    if (!result) throw new Error(`page ${attempt.page} of ${this.#lesson.id} has no check`)
    return result
  }

  async takeSnapshot(page: LessonPage): Promise<void> {
    const { snapshots } = this.#platform
    if (!snapshots || !hasSubjects(this.#lesson, page)) return
    const { playground, frames } = this.#cluster
    const name = parseViewName(page.view ?? '')
    // As in the page, these views are of the step.
    const sinceMs = ['path', 'sequence', 'ships'].includes(name?.type ?? '') ? this.#readyAtMs : undefined
    snapshots.push({ page, frames: [...frames], view: name && (await playground.view({ ...name, sinceMs })) })
  }

  /** Those of the open page. */
  commands(): Promise<readonly ObservedCommand[]> {
    return observeCommands(this.#cluster.playground, this.#readyAtMs)
  }

  problems(): Promise<readonly Problem[]> {
    return this.#cluster.playground.problems()
  }

  /** Whether it has happened since the open page's first change. */
  hasSeen(moment: Moment): boolean {
    const { entries, page } = this.state.attempt
    return findMoment(this.#cluster.playground, moment, entries[page]?.result?.inputCount ?? 0) !== undefined
  }

  async playRival(): Promise<RivalPlay> {
    const { entries, page } = this.state.attempt
    const run = await this.#recordingUntil(this.#readyAtMs)
    const inputs = run.inputs.slice(0, entries[page]?.result?.inputCount)
    return playRival(this.#platform, this.#lesson, page, { ...run, inputs })
  }

  prove(proof: LessonScript): Promise<CheckResult> {
    return runCheck(this.#cluster.playground, this.#lesson, proof, this.#readyAtMs)
  }

  /** Those of the open page. */
  get effects(): string[] {
    const { attempt, results } = this.state
    const { playground } = this.#cluster
    if (!isObserved(this.#lesson)) return playground.effects(this.#readyAtMs)
    return [...resultLines(playground, this.#readyAtMs), ...(results[attempt.page]?.facts ?? [])]
  }

  /** Changes whenever an object does, apart from heartbeats and events. */
  get clusterVersion(): string {
    return this.#cluster.playground.liveObjects
      .flatMap(({ kind, metadata }) => (kind === 'Lease' || kind === 'Event' ? [] : metadata.resourceVersion))
      .join()
  }

  isSettling(): Promise<boolean> {
    return isSettling(this.#cluster.playground, this.#lesson.pages[this.state.attempt.page], this.#readyAtMs)
  }

  get #readyAtMs(): number {
    const { entries, page } = this.state.attempt
    return entries[page]?.result?.readyAtMs ?? 0
  }

  /** The other effects change only what the page shows. */
  async #perform(effect: Effect): Promise<DriverEvent | undefined> {
    const { playground } = this.#cluster
    if (effect.type === 'setUp') {
      const { page } = effect
      const from = page === 0 ? { inputCount: 0, atMs: 0 } : { inputCount: this.inputs.length, atMs: this.#nowMs }
      await this.dispatch({ type: 'set-up-began', page, from })
      return { type: 'set-up-ended', page, result: await setUpPage(playground, this.#lesson, page) }
    }
    if (effect.type === 'branch') {
      const name = `page ${effect.page}`
      this.branches.set(name, await this.#recordingUntil(this.#nowMs))
      return { type: 'branched', page: effect.page, name }
    }
    if (effect.type === 'play')
      return { ...effect, type: 'played', result: await playPage(playground, this.#lesson, effect.page, effect.play) }
    if (effect.type === 'keep') {
      const name = `kept ${this.branches.size}`
      this.branches.set(name, await this.#recordingUntil(this.#nowMs))
      return { type: 'kept', name }
    }
    if (effect.type === 'restore') {
      const kept = this.branches.get(effect.branch ?? '')
      await (kept ? this.#reopen(kept) : this.#rewind(effect.otherwise))
      return { type: 'rewound' }
    }
    if (effect.type === 'rewind') {
      await this.#rewind(effect.to)
      return { type: 'rewound' }
    }
    if (effect.type === 'check') {
      const { page, patience, sinceMs, knownProblems } = effect
      const result = await checkPage(playground, this.#lesson, page, patience, sinceMs, knownProblems)
      return { type: 'checked', page, result }
    }
    if (effect.type === 'writeFile') await this.write(effect.name, effect.text)
    if (effect.type === 'type') {
      const lines = await this.type(effect.script)
      if (effect.role === 'foreground') this.#foregroundProblems.push(...lines.map((line) => `foreground: ${line}`))
    }
    return undefined
  }

  /** A recording of the past has no checkpoint, so it is replayed. */
  async #recordingUntil(atMs: number): Promise<Recording> {
    await this.wait(1)
    return this.#cluster.playground.recording(atMs)
  }

  async #rewind({ inputCount, atMs }: Mark): Promise<void> {
    const { inputs, ...run } = await this.#recordingUntil(atMs)
    await this.#reopen({ ...run, inputs: inputs.slice(0, inputCount) })
  }

  async #reopen(recording: Recording): Promise<void> {
    const { transcript } = this.typist
    this.#cluster = await openCluster(this.#lesson, this.#platform, recording)
    this.typist.transcript = transcript
  }
}

/** An exam task's picture does not point at its answer. */
function hasSubjects({ domain }: Lesson, { focus, objects, view }: LessonPage): boolean {
  return focus.length > 0 || Boolean(objects || (view && !domain))
}

async function openCluster(lesson: Lesson, platform: Platform, recording: Recording): Promise<Cluster> {
  const keepsFrames = platform.snapshots && lesson.pages.some((page) => hasSubjects(lesson, page))
  const skipsViews = (): boolean => !keepsFrames && !platform.onFrame
  // A paused playground fails only inside a call, which then rejects too.
  const playground = new Playground({ ...platform, skipsViews, fail: () => undefined })
  const typist = new Typist(playground, lesson)
  const frames: Frame[] = []
  const onFrame = (frame: Frame): void => {
    typist.follow(frame.terminal)
    platform.onFrame?.(frame)
    if (keepsFrames) frames.push({ ...frame, messages: [], trace: [], terminal: [] })
  }
  await playground.start(recording, onFrame, platform.downloader)
  return { playground, typist, frames }
}
