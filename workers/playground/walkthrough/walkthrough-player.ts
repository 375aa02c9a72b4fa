// The current step of the current list. Moves time from step to step, and at Auto speed holds each step long enough to read.
import { mayChange } from '../../../lesson/command-effect.ts'
import type { Recording } from '../../contract/recording.ts'
import type { WalkthroughMove, WalkthroughView } from '../../contract/walkthrough.ts'
import type { Trace, TraceRecord } from '../../simulation/trace.ts'
import type { Timekeeper } from '../playback/timekeeper.ts'
import type { Projector } from '../projection/projector.ts'
import { ListRecorder } from './list-recorder.ts'
import { nodeOutages } from './node-outages.ts'
import { isReady } from './pod-steps.ts'
import type { StepList } from './step-list.ts'

/** Wall-clock time for which Auto speed holds a step, unless the page sets it from the caption. */
const defaultHoldMs = 2_800
// The remaining durations are in virtual time.
/** The most that one frame advances, so that a slow machine passes no step. A larger gap was a seek. */
const maxStrideMs = 1_000
/** How long a step keeps the spotlight while the next one is outstanding. */
const spotlightMs = 10_000
/** Step back returns to a finished list for this long. */
const recentMs = 30_000
/** A command has made its first write by then. */
const startupMs = 500
/** A client pod has sent its request by then. */
const preparationMs = 15_000
/** A countdown is an estimate: timestamps in the API are whole seconds, and tainting is rate limited. */
const countdownSlackMs = 15_000

const writingCommand = /^\s*(kubectl|k)\s.*\b(apply|create|run|delete|set|scale|patch|replace|restart|undo|drain)\b/

/** How long to wait for a list's next step. */
function patienceMs(list: StepList): number {
  return list.kind === 'node-failure' ? 400_000 : 70_000
}

export class WalkthroughPlayer {
  readonly #trace: Trace
  readonly #projector: Projector
  readonly #time: Timekeeper
  readonly #recorder: ListRecorder
  #list: StepList | undefined
  #index = -1
  /** Several steps can share an instant: while this time is shown, the position is kept instead of derived. */
  #pinnedMs: number | undefined
  #hold: { readonly fromWallMs: number; ms: number } | undefined
  readonly #isCommandRunning: () => boolean
  /** A typed command is not held until it exits, so that the terminal stays responsive. The page can ask for one to be. */
  #pacesNextInput = false
  #pacesCommands = false
  #pacedInput = 0
  #moves: Promise<unknown> = Promise.resolve()

  constructor(
    trace: Trace,
    projector: Projector,
    time: Timekeeper,
    isCommandRunning: () => boolean,
    inputs: () => Recording['inputs'],
  ) {
    this.#isCommandRunning = isCommandRunning
    this.#trace = trace
    this.#projector = projector
    this.#time = time
    this.#recorder = new ListRecorder(projector, inputs)
    // A run's first input is what loads this module.
    this.#hurryIfReadOnly(this.#recorder.lastInput)
    trace.subscribe((record) => {
      this.#recorder.see(record)
      if (record.type !== 'input') return
      if (this.#pacesNextInput) this.#pace(record)
      else if (!this.#pacesCommands) this.#hurryIfReadOnly(record)
      this.#pacesNextInput = false
      this.#pinnedMs = undefined
    })
    time.pacer.limit = (wallMs) => this.#limit(wallMs)
  }

  view(): WalkthroughView {
    this.#sync()
    const { shownMs } = this.#time
    const list = this.#list
    const step = list?.steps[this.#index]
    const isPinned = this.#pinnedMs === shownMs
    const isRecent = step !== undefined && shownMs - step.atMs < spotlightMs
    const { application, lists } = this.#recorder
    const isLatest = application !== undefined && application.id > (lists.at(-1)?.id ?? 0)
    const isSuperseded = isLatest && !isPinned && !this.#time.isInPast
    return {
      ...(isLatest && { application }),
      lists: lists.map(({ id, kind, subject }) => ({ id, kind, subject })),
      ...(list &&
        !isSuperseded && {
          current: {
            id: list.id,
            kind: list.kind,
            subject: list.subject,
            steps: [...list.steps],
            index: this.#isCommandStarting() ? Math.min(0, this.#index) : this.#index,
            isDone: list.isDone,
            isActive: isPinned || this.#isUnderWay(),
            isSpotlit: isPinned || (isRecent && this.#isUnderWay() && this.#isPaced()),
            isHeld: isPinned && this.#hold !== undefined && this.#time.isPlaying && this.#isPaced(),
            isTyped: this.#isTyped(),
          },
        }),
      isStarting: this.#isStarting(),
      outages: nodeOutages(this.#projector, shownMs),
    }
  }

  /** Moves are queued, so that each press of Next counts. */
  move(move: WalkthroughMove): Promise<boolean> {
    const result = this.#moves.then(() => this.#perform(move))
    this.#moves = result.catch(() => undefined)
    return result
  }

  /** Resolves when the moves requested so far are done. */
  get moves(): Promise<unknown> {
    return this.#moves
  }

  async #perform(move: WalkthroughMove): Promise<boolean> {
    if (move.type === 'pace-next-command') {
      this.#pacesNextInput = true
      return true
    }
    if (move.type === 'pace-commands') {
      this.#pacesCommands = move.isOn
      return true
    }
    if (move.type === 'hold') {
      if (!this.#hold || move.list !== this.#list?.id || move.index !== this.#index) return false
      this.#hold.ms = move.ms
      return true
    }
    if (move.type === 'skip-wait') return this.#skipWait(move.node)
    // Also waits for an input that was sent just before.
    await (this.#time.isPlaying ? this.#time.pause() : this.#time.inTurn(async () => undefined))
    this.#sync()
    const { lists, lastInput } = this.#recorder
    const withId = (id: number | undefined): StepList | undefined => lists.find((list) => list.id === id)
    const [list, index] = [this.#list, this.#index]
    if (move.type === 'go') return this.#show(withId(move.list), move.index)
    if (move.orMessage && !this.#applies(move.type))
      return move.type === 'next' ? this.#time.step({ type: 'message' }) : this.#time.stepBack({ type: 'message' })
    if (move.type === 'back') return this.#show(list, index - 1)
    if (this.#isStarting()) {
      await this.#runUntil(this.#time.headMs + startupMs, () => withId(lastInput?.id) !== undefined)
      return this.#show(withId(lastInput?.id), 0)
    }
    if (!list) return false
    const later = lists[lists.indexOf(list) + 1]
    if (later && index === list.steps.length - 1) return this.#show(later, 0)
    const isKnown = (): boolean => list.isDone || list.steps.length > index + 1
    if (!isKnown()) await this.#runUntil(this.#time.headMs + patienceMs(list), isKnown)
    return this.#show(list, index + 1)
  }

  #applies(direction: 'next' | 'back'): boolean {
    const list = this.#list
    if (direction === 'next')
      return (
        this.#isStarting() ||
        this.#isUnderWay() ||
        (list !== undefined && (this.#index < 0 || list !== this.#recorder.lists.at(-1)))
      )
    const ageMs = this.#time.shownMs - (list?.steps[this.#index]?.atMs ?? 0)
    return this.#index > 0 && (this.#isUnderWay() || ageMs < recentMs)
  }

  /** The user is waiting for the output, so Auto speed does not slow down for the requests. */
  #hurryIfReadOnly(input: ListRecorder['lastInput']): void {
    if (input?.input === 'exec' && !mayChange(String(input.detail)))
      this.#projector.hurry(input.id, Number.POSITIVE_INFINITY)
  }

  /** Skips what comes before the first step, such as starting the client pod of a request. */
  #pace(input: TraceRecord): void {
    this.#pacedInput = input.id
    void this.#runUntil(input.atMs + preparationMs, () => this.#recorder.lists.at(-1)?.id === input.id)
  }

  async #show(list: StepList | undefined, index: number): Promise<boolean> {
    const step = list?.steps[index]
    if (!step || step.atMs < this.#projector.history.fromMs) return false
    this.#pinnedMs = await this.#time.seek(step.atMs)
    this.#list = list
    this.#index = index
    this.#hold = undefined
    return true
  }

  async #skipWait(node: string): Promise<boolean> {
    const next = nodeOutages(this.#projector, this.#time.shownMs).find((outage) => outage.node === node)?.next
    if (!next) return false
    const list = this.#recorder.lists.findLast(({ kind, subject }) => kind === 'node-failure' && subject === node)
    const stepKey = next.type === 'not-ready' ? 'not-ready' : 'evict'
    const recorded = list?.steps.findIndex(({ key, atMs }) => key === stepKey && atMs > this.#time.shownMs) ?? -1
    if (recorded >= 0) return this.#show(list, recorded)
    await this.#runUntil(next.atMs + countdownSlackMs, (record) => {
      if (record.type !== 'write') return false
      if (next.type === 'not-ready')
        return record.ref.kind === 'Node' && record.ref.name === node && !isReady(record.object)
      // Pods that are due together are evicted within milliseconds, so stop at the one that the list follows.
      return list?.steps.at(-1)?.record === record.id && list.has('evict')
    })
    return true
  }

  /** Runs ahead, with the usual progress display and Cancel button, to the end of the instant in which `isDone`. */
  async #runUntil(limitMs: number, isDone: (record: TraceRecord) => boolean): Promise<void> {
    const unsubscribe = this.#trace.subscribe((record) => {
      if (isDone(record)) void this.#time.cancel()
    })
    try {
      await this.#time.seek(limitMs)
    } finally {
      unsubscribe()
    }
  }

  /** Derives the position from the time shown. Steps that `#limit` has yet to hold are not passed. */
  #sync(): void {
    const { shownMs } = this.#time
    if (this.#pinnedMs === shownMs) return
    this.#pinnedMs = undefined
    const { lists } = this.#recorder
    const list = lists.findLast(({ steps }) => (steps[0]?.atMs ?? 0) <= shownMs) ?? lists[0]
    if (list !== this.#list) this.#index = -1
    this.#list = list
    const reachedBy = (atMs: number): number => list?.steps.findLastIndex((step) => step.atMs <= atMs) ?? -1
    const reached = reachedBy(shownMs)
    const isHeld = this.#isPaced() && this.#time.isPlaying
    this.#index = isHeld ? Math.min(reached, Math.max(this.#index, reachedBy(shownMs - 2 * maxStrideMs))) : reached
  }

  #limit(wallMs: number): number | undefined {
    this.#sync()
    const { shownMs } = this.#time
    const list = this.#list
    if (!list || !this.#isPaced()) return undefined
    if (this.#pinnedMs === shownMs && this.#hold && wallMs < this.#hold.fromWallMs + this.#hold.ms) return shownMs
    const nextMs = list.steps[this.#index + 1]?.atMs ?? Number.POSITIVE_INFINITY
    if (nextMs <= shownMs) {
      this.#index++
      this.#pinnedMs = shownMs
      this.#hold = { fromWallMs: wallMs, ms: defaultHoldMs }
      return shownMs
    }
    const isOverdue = shownMs - (list.steps[this.#index]?.atMs ?? 0) > patienceMs(list)
    return this.#isUnderWay() && !isOverdue ? Math.min(nextMs, shownMs + maxStrideMs) : undefined
  }

  #isPaced(): boolean {
    if (this.#time.pacer.speed !== 'story') return false
    if (this.#time.isInPast) return true
    const input = this.#recorder.lastInput
    if (!input || input.id !== this.#list?.id) return false
    if (this.#isTyped()) return this.#pacesCommands || !this.#isCommandRunning()
    return input.input === 'apply' || input.input === 'chaos' || input.id === this.#pacedInput
  }

  #isTyped(): boolean {
    const input = this.#recorder.lastInput
    return input?.input === 'exec' && input.id === this.#list?.id && input.id !== this.#pacedInput
  }

  /** The steps of a typed command's own request pass too quickly to read, so the first one stands for them. */
  #isCommandStarting(): boolean {
    const ageMs = this.#time.shownMs - (this.#list?.steps[0]?.atMs ?? 0)
    const isAuto = this.#time.isPlaying && this.#time.pacer.speed === 'story'
    return isAuto && this.#isTyped() && !this.#isPaced() && ageMs < startupMs
  }

  /** More steps follow, and the user has not turned to something else since the current one. */
  #isUnderWay(): boolean {
    const list = this.#list
    const step = list?.steps[this.#index]
    if (!list || !step) return false
    if (this.#index < list.steps.length - 1) return true
    return !list.isDone && (this.#recorder.lastInput?.id ?? 0) <= step.record
  }

  /** The last input is about to start a list, as after Apply while paused. */
  #isStarting(): boolean {
    const { lastInput: input, lists } = this.#recorder
    if (!input || this.#time.isInPast || lists.at(-1)?.id === input.id || this.#recorder.application?.id === input.id)
      return false
    const writes = input.input === 'apply' || (input.input === 'exec' && writingCommand.test(String(input.detail)))
    return writes && this.#time.headMs < input.atMs + startupMs
  }
}
