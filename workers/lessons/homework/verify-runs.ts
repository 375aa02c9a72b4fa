// Verifies a hand-in by replay. Only the learner's own inputs and their times are taken from it. The cluster boots from the teacher's
// copy of the lesson, without the file's checkpoints or choices. A hidden script runs only if it equals the teacher's, and the teacher's
// check runs in the place of each recorded one. Any other hidden input ends the replay, so nothing after it is verified.
// A page whose solution was played to skip it has its checks under another name, and earns nothing in that run.
//
// In another release, a script or command can end slightly later than it did. The replay then delays all remaining inputs. That
// gives a forger nothing, because the times come from the file anyway.

import { pickEdition } from '#common/lesson/editions/pick-edition.ts'
import { isChange } from '#common/lesson/engine/learner-inputs.ts'
import { hasSkippedCheck, skippedCheck } from '#common/lesson/engine/skip.ts'
import { packRuns, unpackRuns } from '#common/lesson/homework/packed-runs.ts'
import { reaches } from '#common/lesson/homework/verdict.ts'
import { lessonRecording } from '#common/lesson/lesson-topology.ts'
import { earlierInputCount, isFrozen } from '#common/recording/earlier-work.ts'
import { unrecordedVersion } from '#common/recording/kubernetes-version.ts'
import { programHistoryOf, stoppedPrograms } from '#common/recording/program-history.ts'
import { readRecording } from '#common/recording/read-recording.ts'
import { releasesOf } from '#common/recording/releases.ts'
import type { AttemptRun, ReplayDoubt, ReplayFindings, SetUpRange } from '../../contract/homework.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { RecordedInput } from '../../contract/recording.ts'
import type { Surroundings } from '../../playground/playback/timekeeper.ts'
import { Playground } from '../../playground/playground.ts'
import { loadConverter, timeOf } from '../../playground/saved/converters/load-converter.ts'
import { warmUpMs } from '../../playground/saved/run-driver.ts'
import { runCheck } from '../check-page.ts'
import { currentCheck } from '../current-check.ts'
import { advance, maxScriptWaitMs, virtualNow } from '../hidden-script.ts'
import { baselineScript } from '../side-effects.ts'
import { expectedSetUp, isEditorSave, isSameInput } from './expected-inputs.ts'

type Platform = Omit<Surroundings, 'fail'>
type Script = Extract<RecordedInput, { type: 'script' }>

/** Except for the Browser panel's requests, the others come from the SDK and from outside clients, which a lesson's page does not have. */
const learnerTypes: readonly RecordedInput['type'][] = [
  'exec',
  'stdin',
  'interrupt',
  'close-terminal',
  'apply',
  'file',
  'save',
  'download',
  'chaos',
  'machine',
]

/** How long one input can be delayed. */
const maxDelayMs = 1000
/** How much later a page's goals can hold if the checks have changed, which shifts every random delay in the cluster. */
const maxGraceMs = 15_000

/** An earlier release's work is verified by its converter. Work that was continued since gets the better score of both engines. */
export async function verifyRuns(
  platform: Platform,
  lesson: Lesson,
  packedRuns: string,
  claims: readonly number[],
): Promise<ReplayFindings> {
  let runs: readonly AttemptRun[]
  try {
    runs = unpackRuns(packedRuns)
  } catch {
    return { scores: lesson.pages.map(() => 0), doubt: 'damaged' }
  }
  const recordings = runs.map(({ recording }) => recording)
  const convert = async (): Promise<ReplayFindings> => {
    // A run that began in this release can have a version of Kubernetes that the converter rejects.
    const begunEarlier = runs.filter(({ recording }) => earlierInputCount(recording) > 0)
    const packed = begunEarlier.length < runs.length ? packRuns(begunEarlier) : packedRuns
    return (await loadConverter()).verifyRuns(timeOf(platform), lesson, packed, claims)
  }
  if (recordings.every((one) => earlierInputCount(one) === 0)) return verifyEdition(platform, lesson, runs, claims)
  if (recordings.every((one) => earlierInputCount(one) === one.inputs.length)) return convert()
  const current = await verifyEdition(platform, lesson, runs, claims)
  if (claims.every((claim, page) => reaches(current.scores[page], claim))) return current
  const earlier = await convert()
  return {
    ...earlier,
    scores: current.scores.map((score, page) => Math.max(score, earlier.scores[page] ?? 0)),
    doubt: current.doubt ?? earlier.doubt,
  }
}

/** Work on an earlier edition is replayed with that edition's checks, and again with those that have replaced them. */
async function verifyEdition(
  platform: Platform,
  lesson: Lesson,
  runs: readonly AttemptRun[],
  claims: readonly number[],
): Promise<ReplayFindings> {
  const edition = pickEdition(lesson, { run: runs[0] })
  const findings = await replayRuns(platform, edition, runs, claims)
  const pages = edition.pages.map((page) => ({ ...page, verify: currentCheck(page) ?? page.verify }))
  const changedClaims = claims.map((claim, page) => (currentCheck(edition.pages[page]) ? claim : 0))
  const current = changedClaims.some(Boolean)
    ? (await replayRuns(platform, { ...edition, pages }, runs, changedClaims)).scores
    : []
  const scores = [...findings.scores]
  const passesOnlyIn: Record<number, string> = {}
  for (const [page, { changedAfter }] of pages.entries()) {
    const [claim = 0, own = 0] = [claims[page], scores[page]]
    const currentScore = changedClaims[page] ? (current[page] ?? 0) : 0
    scores[page] = Math.max(own, currentScore)
    if (changedAfter && reaches(own, claim) && !reaches(currentScore, claim)) passesOnlyIn[page] = changedAfter
  }
  return { ...findings, scores, ...(Object.keys(passesOnlyIn).length > 0 && { passesOnlyIn }) }
}

async function replayRuns(
  platform: Platform,
  lesson: Lesson,
  runs: readonly AttemptRun[],
  claims: readonly number[],
): Promise<ReplayFindings> {
  const scores = lesson.pages.map(() => 0)
  let doubt: ReplayDoubt | undefined
  for (const [index, run] of runs.entries()) {
    const isOpen = (page: number): boolean => !reaches(scores[page], claims[page] ?? 0)
    if (index > 0 && !run.setUps.some((_, page) => isOpen(page))) continue
    const verifier = new Verifier(platform, lesson, run, claims, scores)
    let found = await verifier.replay()
    // A recording does not say when a command ended, so an overlap may be the learner's own. The recorded times come first.
    if ((verifier.hasOverlap || verifier.hasOtherChecks) && !verifier.isDone) {
      const delayed = new Verifier(platform, lesson, run, claims, scores)
      await delayed.replay({ waitsForCommands: true })
      if (delayed.isDone) found = undefined
    }
    // An abandoned branch may hold the set-up of pages that were set up again later.
    if (index === 0 || run.page !== undefined) doubt ??= found
  }
  const isAbsent = (page: number): boolean => runs.every(({ setUps, isInexact }) => !isInexact && !setUps[page])
  const absentPages = claims.flatMap((claim, page) => (claim > 0 && isAbsent(page) ? [page] : []))
  return { scores, doubt, ...(absentPages.length > 0 && { absentPages }) }
}

/** The replay of one run. It raises `scores` as the teacher's checks finish. */
class Verifier {
  /** An input was due while an earlier command was still running. */
  hasOverlap = false
  /** A recorded check differs from the teacher's. */
  hasOtherChecks = false
  readonly #surroundings: Surroundings
  #playground: Playground
  readonly #lesson: Lesson
  readonly #run: AttemptRun
  readonly #claims: readonly number[]
  readonly #scores: number[]
  /** By page, for those whose set-up is complete: the time from which its check counts. */
  readonly #sinceMs: number[] = []
  /** The learner's inputs that succeeded in the recording, by their index in this replay. */
  readonly #successes: number[] = []
  #runningChecks = 0
  #lastCommand = { isRunning: false }
  #waitsForCommands = false
  /** How far the replay is behind the recorded times. */
  #lagMs = 0
  #doubt: ReplayDoubt | undefined

  constructor(platform: Platform, lesson: Lesson, run: AttemptRun, claims: readonly number[], scores: number[]) {
    // A paused playground fails only inside a call, which then rejects too.
    this.#surroundings = { ...platform, fail: () => undefined }
    this.#lesson = lesson
    this.#run = run
    this.#playground = this.#createPlayground()
    this.#claims = claims
    this.#scores = scores
  }

  async replay({ waitsForCommands = false } = {}): Promise<ReplayDoubt | undefined> {
    this.#waitsForCommands = waitsForCommands
    const { recording, setUps, isInexact } = this.#run
    // A lesson that pins no version ran on the default of the student's release. No default was older than 1.36.
    const { kubernetesVersion = unrecordedVersion } = recording.topology
    const cluster = { ...(kubernetesVersion >= unrecordedVersion && { kubernetesVersion }), ...this.#lesson.cluster }
    const fresh = lessonRecording({ ...this.#lesson, cluster })
    const isSameCluster =
      recording.seed === fresh.seed &&
      JSON.stringify(recording.topology) === JSON.stringify(readRecording(fresh).topology)
    if (!isSameCluster || setUps.length > this.#lesson.pages.length) return 'scripts'
    // Without a downloader, only the bytes in the recording can arrive.
    await this.#playground.start(fresh)
    let next = 0
    for (const [page, range] of setUps.entries()) {
      // Nothing comes before the first set-up.
      const from = page === 0 ? 0 : range.from
      if (!(await this.#play(recording.inputs.slice(next, from)))) return 'scripts'
      await this.#repeatCheck(page - 1, recording.inputs[from]?.atMs ?? range.readyAtMs)
      if (this.isDone) return undefined
      if (!(await this.#setUp(page, { ...range, from }))) return 'scripts'
      next = range.to
    }
    if (!(await this.#play(recording.inputs.slice(next)))) return 'scripts'
    await advance(this.#playground, maxScriptWaitMs, () => this.#runningChecks === 0 || this.isDone)
    await this.#repeatCheck(setUps.length - 1, recording.untilMs)
    const hasFailed = this.#successes.some((index) => this.#playground.inputs[index]?.result)
    return this.#doubt ?? (hasFailed || isInexact ? 'diverged' : undefined)
  }

  get isDone(): boolean {
    return this.#run.setUps.every((_, page) => reaches(this.#scores[page], this.#claims[page] ?? 0))
  }

  #createPlayground(): Playground {
    return new Playground({
      ...this.#surroundings,
      onCluster: ({ simulation }) => {
        simulation.programs.stopped = stoppedPrograms(this.#run.recording)
      },
    })
  }

  /** Before the first input of this release, opens the replay so far as the learner's page did: through the converter. */
  async #convertBefore(input: RecordedInput): Promise<void> {
    const { recording } = this.#run
    const earlierCount = earlierInputCount(recording)
    if (earlierCount === 0 || input !== recording.inputs[earlierCount]) return
    const { version, seed, topology } = recording
    const inputs = this.#playground.inputs.map(({ result: _, ...one }) => one)
    // A run that has to be restored spends its warm-up before the next input.
    const untilMs = Math.max(await virtualNow(this.#playground), input.atMs + this.#lagMs - warmUpMs - 1)
    const releases = releasesOf(recording).filter(([, release]) => isFrozen(release))
    this.#playground = this.#createPlayground()
    this.#runningChecks = 0
    this.#lastCommand = { isRunning: false }
    const programs = programHistoryOf(recording)
    await this.#playground.start({ version, seed, topology, inputs, untilMs, releases, programs })
  }

  /** Delays the remaining inputs until `task` ends. False if it outlasts the longest delay. */
  async #waitFor(task: { readonly isRunning: boolean }): Promise<boolean> {
    if (!task.isRunning) return true
    const fromMs = await virtualNow(this.#playground)
    await advance(this.#playground, maxDelayMs, () => !task.isRunning)
    this.#lagMs += (await virtualNow(this.#playground)) - fromMs
    return !task.isRunning
  }

  /** A recording has no check after the first that passed. `nextMs` is the recorded time of the input that has to wait. */
  async #repeatCheck(page: number, nextMs: number): Promise<void> {
    const playground = this.#playground
    const verify = this.#lesson.pages[page]?.verify
    const isOpen = (): boolean => !reaches(this.#scores[page], this.#claims[page] ?? 0)
    if (this.#isSkipped(page)) return
    if (!verify || !this.#waitsForCommands || !this.hasOtherChecks || !isOpen()) return
    await advance(playground, maxScriptWaitMs, () => this.#runningChecks === 0)
    const untilMs = (await virtualNow(playground)) + maxGraceMs
    while (isOpen() && (await virtualNow(playground)) < untilMs) {
      await advance(playground, maxDelayMs)
      const { score } = await runCheck(playground, this.#lesson, verify, this.#sinceMs[page] ?? 0)
      this.#scores[page] = Math.max(this.#scores[page] ?? 0, score)
    }
    this.#lagMs = Math.max(this.#lagMs, (await virtualNow(playground)) - nextMs)
  }

  /** False at an input that the teacher's copy would not have produced. */
  async #play(inputs: readonly RecordedInput[]): Promise<boolean> {
    for (const input of inputs) {
      await this.#convertBefore(input)
      await this.#playground.runUntil(input.atMs + this.#lagMs, () => this.isDone)
      if (this.isDone) return true
      this.hasOverlap ||= this.#lastCommand.isRunning
      if (this.#waitsForCommands) await this.#waitFor(this.#lastCommand)
      if (!(await this.#perform(input))) return false
    }
    return true
  }

  /** False unless the range has the teacher's set-up, whole and in order, and the learner changed nothing before it had finished. */
  async #setUp(page: number, { from, to, readyAtMs }: SetUpRange): Promise<boolean> {
    const { inputs } = this.#run.recording
    // A set-up from before 0.5.0 stored no baseline.
    const hasBaseline = inputs.slice(from, to).some((one) => one.type === 'script' && one.name === baselineScript.name)
    const lesson = hasBaseline ? this.#lesson : { ...this.#lesson, allowedEffects: undefined }
    const expected = await expectedSetUp(this.#surroundings, lesson, page, inputs.slice(from, to))
    let earliestMs = inputs[from - 1]?.atMs ?? 0
    let script = { isRunning: false, untilMs: 0 }
    const isWaiting = async (): Promise<boolean> =>
      script.isRunning && (await virtualNow(this.#playground)) < script.untilMs && !(await this.#waitFor(script))
    for (const input of inputs.slice(from, to)) {
      await this.#convertBefore(input)
      await this.#playground.runUntil(input.atMs + this.#lagMs)
      if (isSameInput(expected[0], input)) {
        if (await isWaiting()) return false
        expected.shift()
        const own = { isRunning: input.type === 'script', untilMs: input.atMs + this.#lagMs + maxScriptWaitMs }
        const { atMs: _atMs, result: _result, ...action } = input
        void (await this.#playground.submit(action)).result.then(() => {
          own.isRunning = false
        })
        script = own
        earliestMs = input.atMs
      } else {
        const isOtherFile = input.type === 'save' && !lesson.pages.some(({ file }) => file?.name === input.name)
        const isEarly =
          (isChange(input) || input.type === 'file' || isOtherFile) && (expected.length > 0 || (await isWaiting()))
        if (isEarly || !(await this.#perform(input))) return false
      }
    }
    // A check must not run while the fault is still being made.
    if (script.isRunning)
      await this.#playground.runUntil((inputs[to]?.atMs ?? readyAtMs) + this.#lagMs, () => !script.isRunning)
    if (expected.length > 0 || (await isWaiting())) return false
    // A check counts commands and requests from this time, so it must lie between the set-up and the learner's first action.
    const latestMs = inputs.find((input, at) => at >= to || (at >= from && isChange(input)))?.atMs ?? readyAtMs
    this.#sinceMs.push(Math.max(earliestMs, Math.min(readyAtMs, latestMs)) + this.#lagMs)
    return true
  }

  async #perform(input: RecordedInput): Promise<boolean> {
    if (input.type === 'script') {
      const page = this.#checkedPage(input)
      if (page !== undefined) return this.#startCheck(page, input)
      if (!(await isEditorSave(this.#surroundings, this.#lesson, input))) return false
    } else if (!learnerTypes.includes(input.type) && !(input.type === 'request' && input.browser)) return false
    const { atMs: _, result, ...action } = input
    try {
      const outcome = await this.#playground.submit(action)
      if (input.type === 'exec' || input.type === 'apply') {
        const command = { isRunning: true }
        const end = (): void => {
          command.isRunning = false
        }
        void outcome.result.then(end, end)
        this.#lastCommand = command
      }
      if (result === 0) this.#successes.push(this.#playground.inputs.length - 1)
    } catch {
      this.#doubt ??= 'diverged'
    }
    return true
  }

  #isSkipped(page: number): boolean {
    const { recording, setUps } = this.#run
    const inputs = recording.inputs.slice(setUps[page]?.from, setUps[page + 1]?.from)
    return hasSkippedCheck(inputs, this.#lesson.pages[page]?.verify)
  }

  /** Pages can share a check. It is then taken for the earliest whose score is still to be reached. */
  #checkedPage(script: Script): number | undefined {
    const { name } = script
    const skipped = [...this.#sinceMs.keys()].findLast((page) =>
      hasSkippedCheck([script], this.#lesson.pages[page]?.verify),
    )
    if (skipped !== undefined) return skipped
    const pages = [...this.#sinceMs.keys()].filter((page) => this.#lesson.pages[page]?.verify?.name === name)
    return (
      pages.find((page) => !this.#isSkipped(page) && !reaches(this.#scores[page], this.#claims[page] ?? 0)) ??
      pages.at(-1)
    )
  }

  /** Resolves when the check has started. It then runs beside the learner's later inputs, as the recorded one did. */
  async #startCheck(page: number, recorded: Script): Promise<true> {
    const playground = this.#playground
    const current = currentCheck(this.#lesson.pages[page])
    const verify = current && recorded.text.endsWith(current.text) ? current : this.#lesson.pages[page]?.verify
    if (!verify) return true
    this.hasOtherChecks ||= !recorded.text.endsWith(verify.text)
    if (this.hasOtherChecks) this.#doubt ??= 'scripts'
    const { length } = playground.inputs
    const script = recorded.name === verify.name ? verify : skippedCheck(verify)
    const counts = script === verify && !this.#isSkipped(page)
    let isOver = false
    this.#runningChecks++
    // `settle` is not applied: a run of 0.4.0 has no check after the first one that passed.
    void runCheck(playground, this.#lesson, script, this.#sinceMs[page] ?? 0, true)
      .then(
        ({ score, isPassed, needs }) => {
          if (!counts) return
          this.#scores[page] = Math.max(this.#scores[page] ?? 0, score)
          if (needs && !isPassed) this.#doubt ??= 'unsupported'
        },
        () => {
          this.#doubt ??= 'diverged'
        },
      )
      .finally(() => {
        isOver = true
        this.#runningChecks--
      })
    const hasStarted = (): boolean => isOver || playground.inputs.length > length
    while (!hasStarted()) await this.#surroundings.pause(0)
    return true
  }
}
