// Takes a lesson's pages as the player and a learner do together.

import { branchPoint } from '../../lesson/learner-inputs.ts'
import { lessonRecording } from '../../lesson/lesson-topology.ts'
import { showMeRewinds } from '../../lesson/show-me.ts'
import type { Downloader } from '../contract/download.ts'
import type { CheckResult, Lesson, LessonPage, LessonScript } from '../contract/lesson.ts'
import type { Problem } from '../contract/problems.ts'
import type { Recording } from '../contract/recording.ts'
import type { Surroundings } from '../playground/playback/timekeeper.ts'
import { Playground } from '../playground/playground.ts'
import { checkPage, runCheck } from './check-page.ts'
import { advance, virtualNow } from './hidden-script.ts'
import { setUpPage, writeLessonFile } from './set-up-page.ts'
import { Typist } from './typist.ts'
import { collectNeeds } from './unsupported.ts'

export type Platform = Omit<Surroundings, 'fail'> & { readonly downloader?: Downloader | undefined }

/** The moment at which a page was set up. */
export type PageStart = { readonly index: number; readonly inputCount: number; readonly atMs: number }

export class SimulatedLearner {
  readonly typist: Typist
  start: PageStart
  readonly #lesson: Lesson
  readonly #platform: Platform
  readonly #playground: Playground

  private constructor(lesson: Lesson, platform: Platform, start: PageStart) {
    // A paused playground fails only inside a call, which then rejects too.
    this.#playground = new Playground({ ...platform, fail: () => undefined })
    this.typist = new Typist(this.#playground, lesson)
    this.start = start
    this.#lesson = lesson
    this.#platform = platform
  }

  static async begin(
    lesson: Lesson,
    platform: Platform,
    recording: Recording = lessonRecording(lesson),
    start: PageStart = { index: 0, inputCount: 0, atMs: 0 },
  ): Promise<SimulatedLearner> {
    const learner = new SimulatedLearner(lesson, platform, start)
    await learner.#playground.start(recording, ({ terminal }) => learner.typist.follow(terminal), platform.downloader)
    return learner
  }

  /** A replay of this run up to the start of a page, as after Reset or Show me. */
  async returnTo(start: PageStart): Promise<SimulatedLearner> {
    const learner = await this.#replay(start.atMs, start.inputCount, start)
    await learner.type(this.#lesson.pages[start.index]?.foreground)
    return learner
  }

  /** Solves the page as Show me does, and returns the learner whose run has the solution. */
  async showMe(page: LessonPage, lastCheck: CheckResult): Promise<SimulatedLearner> {
    const rewinds = showMeRewinds(this.#playground.inputs, this.start.inputCount, lastCheck)
    const learner = rewinds ? await this.returnTo(this.start) : this
    await learner.solve(page)
    return learner
  }

  /** A replay up to just before the page's first change. Undefined if there was none. */
  async branch(): Promise<SimulatedLearner | undefined> {
    const point = branchPoint(this.#playground.inputs, this.start.inputCount)
    return point && this.#replay(point.atMs, point.inputCount, this.start)
  }

  async #replay(untilMs: number, inputCount: number, start: PageStart): Promise<SimulatedLearner> {
    // A recording of the past has no checkpoint, so it is replayed.
    await this.wait(1)
    const { inputs, ...run } = await this.#playground.recording(untilMs)
    const recording = { ...run, inputs: inputs.slice(0, inputCount) }
    const learner = await SimulatedLearner.begin(this.#lesson, this.#platform, recording, start)
    learner.typist.transcript = this.typist.transcript
    return learner
  }

  /** Sets a page up and returns its problems. */
  async enter(index: number): Promise<string[]> {
    const { problems } = await setUpPage(this.#playground, this.#lesson, index)
    this.start = { index, inputCount: this.#playground.inputs.length, atMs: await virtualNow(this.#playground) }
    const lines = await this.type(this.#lesson.pages[index]?.foreground)
    return [
      ...problems.map(({ script, message }) => `${script}: ${message}`),
      ...lines.map((line) => `foreground: ${line}`),
    ]
  }

  async solve(page: LessonPage): Promise<string[]> {
    // An introduction may share its file with a step. The solution in it is then that step's.
    const isRepeated =
      page.type === 'intro' &&
      this.#lesson.pages.some(({ verify, text }) => verify && !page.verify && text.en === page.text.en)
    if (page.file?.solution !== undefined)
      await writeLessonFile(this.#playground, this.#lesson, page.file.name, page.file.solution)
    return this.type(isRepeated ? undefined : (page.solution ?? page.commands))
  }

  /** Returns the messages about what is unsupported. */
  async type(script: string | undefined): Promise<string[]> {
    if (script === undefined) return []
    const { needs } = await collectNeeds(this.#playground, () => this.typist.type(script))
    // A lesson may show an error on purpose, and says so by quoting it.
    const quoted = this.#lesson.pages.map(({ text, explanation }) => `${text.en}${explanation?.en ?? ''}`).join()
    return needs
      .map(({ message }) => message)
      .filter((line) => !quoted.includes(line.replace(/^-?bash: (line \d+: )?/, '')))
  }

  wait(ms: number): Promise<void> {
    return advance(this.#playground, ms)
  }

  check(patienceMs: number): Promise<CheckResult> {
    return checkPage(this.#playground, this.#lesson, this.start.index, patienceMs, this.start.atMs)
  }

  problems(): Promise<readonly Problem[]> {
    return this.#playground.problems()
  }

  prove(proof: LessonScript): Promise<CheckResult> {
    return runCheck(this.#playground, this.#lesson, proof, this.start.atMs)
  }
}
