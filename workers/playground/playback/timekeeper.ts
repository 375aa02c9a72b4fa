// Advances virtual time: playing, stepping, seeking forward and replaying the recorded history. It decides when things
// are run and shown, never what happens.
//
// Operations that move time or act on the cluster run one at a time, through `inTurn`. While the past is shown, the
// simulation stands still. The exception is a picture that only trails: the simulation runs on in real
// time, however slowly a story is shown, and the next action catches up instead of branching.
import type { Cluster } from '../../cluster/cluster.ts'
import type { Frame } from '../../contract/frame.ts'
import type { Speed, StepGoal } from '../../contract/playback.ts'
import type { TerminalOutput } from '../../contract/terminal.ts'
import type { DownloadQueue } from '../downloads/download-queue.ts'
import type { Projector } from '../projection/projector.ts'
import { heldRate, Pacer } from './pacer.ts'

/** What the JavaScript runtime provides: the wall clock, and ways to yield to its event loop. */
export type Surroundings = {
  /** Resolves after all pending microtasks have run, as soon as possible. */
  settle(): Promise<void>
  /** Real time in ms. */
  nowMs(): number
  /** Resolves after about `ms` of real time, and after waiting messages have been handled. */
  pause(ms: number): Promise<void>
  /** Reports a fatal error to the owner of the cluster. */
  fail(error: unknown): void
  /** Called with each new cluster before it is powered on, for hosts that read its trace or clock. */
  onCluster?(cluster: Cluster): void
  /** Whether the host reads only the times and terminal output of frames. Those of a paused cluster then have no views. */
  skipsViews?(): boolean
}

/** A slice of work ends after this much real time, so that the worker stays responsive. */
const sliceMs = 8
const frameMs = 16
/**
 * The gap between frames of an idle cluster, where waking up costs more than the work. The gap grows gradually, because
 * the page interpolates between frames and expects each gap to be like the last.
 */
const quietFrameMs = { realTime: 250, faster: 100 }
const gapGrowth = 1.05
/** The effects of an action have short pauses, which must not slow the frames. */
const graceFrames = 30
/** A simulation that falls behind runs at most this many slices back to back before it sends a frame. */
const maxSlicesPerFrame = 4
/** The wall clock is read only once in this many instants, since most instants take less time than reading it. */
const instantsPerLook = 16
/** The interval between progress frames while running at full speed. */
const hasteFrameMs = 200
/** A step gives up if its goal is not reached within this much virtual time. */
const stepLimitMs = { message: 60_000, decision: 600_000, change: 600_000 }
/** The maximum number of unacknowledged frames during playback, so that a suspended page is not flooded. */
const maxUnseen = 6

export class Timekeeper {
  readonly pacer = new Pacer()
  /** Virtual time stands still while these are served. */
  downloads: DownloadQueue | undefined
  /** Whether someone waits for the output of a command. */
  isAwaited: () => boolean = () => false
  /** When the client of such a command has started. Playback skips that wait. */
  clientReadyAtMs: () => number = () => 0
  changeCount: () => number = () => 0
  hasFileChanges: () => boolean = () => false
  isTrafficInside: () => boolean = () => false
  /** Counts the moves of the time shown, except those of playing at Auto speed. */
  jumps = 0
  readonly #surroundings: Surroundings
  #cluster: Cluster
  #projector: Projector
  /** Undefined if nothing draws the cluster. */
  readonly #onFrame: ((frame: Frame) => unknown) | undefined
  readonly #terminal: TerminalOutput[] = []
  #playing = false
  /** The past time that is shown, or undefined for the present. */
  #pastMs: number | undefined
  #trails = false
  #goalMs: number | undefined
  /** While an earlier release's run is converted: how far it is, and when that was last reported, in real time. */
  #conversion: { readonly fraction: number; readonly reportedAtMs: number } | undefined
  #isCancelled = false
  #isJump = false
  #frameNumber = 0
  #unseen = 0
  #gapMs = frameMs
  #quietFrames = 0
  #wake: (() => void) | undefined
  /** In real time. */
  #gaveWayAtMs = 0
  /** The tail of the queue that serializes everything that moves virtual time or acts on the cluster. */
  #turn: Promise<unknown> = Promise.resolve()

  constructor(
    surroundings: Surroundings,
    cluster: Cluster,
    projector: Projector,
    { speed, playing }: { readonly speed: Speed; readonly playing: boolean },
    onFrame: ((frame: Frame) => unknown) | undefined,
  ) {
    this.#surroundings = surroundings
    this.#cluster = cluster
    this.#projector = projector
    this.#onFrame = onFrame
    this.pacer.speed = speed
    this.pacer.isTrailing = () => this.isTrailing
    this.#playing = playing
  }

  /** Continues with another cluster. Frames start again at 1, which makes the page forget the one before. */
  attach(cluster: Cluster, projector: Projector): void {
    this.#cluster = cluster
    this.#projector = projector
    this.pacer.director = undefined
    this.#terminal.length = 0
    this.#frameNumber = 0
  }

  /** Runs the task that opens a run. Frames report the progress toward `untilMs` meanwhile. */
  open<T>(untilMs: number, task: () => Promise<T>): Promise<T> {
    return this.inTurn(async () => {
      this.#goalMs = untilMs > 0 ? untilMs : undefined
      const opening = task()
      this.sendFrame()
      const result = await opening
      this.#projector.showsNoEffect = true
      this.#isJump ||= untilMs > 0
      this.#goalMs = undefined
      this.sendFrame()
      return result
    })
  }

  reportConversion(fraction: number): void {
    const nowMs = this.#surroundings.nowMs()
    if (this.#conversion && nowMs - this.#conversion.reportedAtMs < hasteFrameMs) return
    this.#conversion = { fraction, reportedAtMs: nowMs }
    this.sendFrame()
  }

  /** True from the restore of a checkpoint until its programs have started again. */
  get isWarmingUp(): boolean {
    return this.headMs < this.#projector.history.fromMs
  }

  get shownMs(): number {
    return this.#pastMs ?? this.headMs
  }

  get headMs(): number {
    return this.#cluster.simulation.agenda.nowMs
  }

  get isPlaying(): boolean {
    return this.#playing
  }

  /** The user has gone back in time. */
  get isInPast(): boolean {
    return this.#pastMs !== undefined && !this.#trails
  }

  get isTrailing(): boolean {
    return this.#pastMs !== undefined && this.#trails
  }

  /** Moves the picture to a recorded time without leaving the present. Returns the time shown. */
  trailFrom(atMs: number): number {
    const targetMs = Math.max(atMs, this.#projector.history.fromMs)
    if (targetMs < this.shownMs) this.#toPast(targetMs, !this.isInPast)
    else if (this.#pastMs !== undefined) this.#goOn(this.#pastMs, targetMs)
    return this.shownMs
  }

  print(output: TerminalOutput): void {
    this.#terminal.push(output)
  }

  inTurn<T>(task: () => Promise<T>): Promise<T> {
    const turn = this.#turn.then(task)
    this.#turn = turn.catch(() => undefined)
    return turn
  }

  /** Performs a task in its turn after `wallMs` of real time, and sends a frame. */
  async after(wallMs: number, task: () => void): Promise<void> {
    await this.#surroundings.pause(wallMs)
    await this.inTurn(async () => {
      task()
      this.sendFrame()
    })
  }

  play(): Promise<void> {
    if (!this.#playing) this.pacer.reset(this.#surroundings.nowMs())
    this.#playing = true
    this.#wake?.()
    return this.inTurn(async () => this.sendFrame())
  }

  setSpeed(speed: Speed): void {
    // A paused cluster sends no other frame that would show the new speed.
    if (!this.#playing && this.#frameNumber > 0 && speed !== this.pacer.speed)
      void this.inTurn(async () => this.sendFrame())
    this.pacer.speed = speed
    this.pacer.reset(this.#surroundings.nowMs())
    this.#wake?.()
  }

  pause(): Promise<void> {
    this.#playing = false
    this.#isCancelled = true
    return this.inTurn(async () => this.sendFrame())
  }

  async cancel(): Promise<void> {
    this.#isCancelled = true
  }

  step(goal: StepGoal): Promise<boolean> {
    this.#playing = false
    return this.inTurn(async () => {
      const { nextMoment } = await import('./moments.ts')
      const next = this.#pastMs === undefined ? undefined : nextMoment(this.#projector.history, this.#pastMs, goal)
      let isThere = true
      this.jumps++
      if (this.#pastMs !== undefined && next !== undefined && next <= this.headMs) this.#goOn(this.#pastMs, next)
      else {
        this.showPresent()
        isThere = await this.#runToMoment(goal)
      }
      this.sendFrame()
      return isThere
    })
  }

  stepBack(goal: StepGoal): Promise<boolean> {
    this.#playing = false
    return this.inTurn(async () => {
      const { momentBefore } = await import('./moments.ts')
      const before = momentBefore(this.#projector.history, this.shownMs, goal)
      if (before !== undefined) this.#toPast(before, false)
      this.jumps++
      this.sendFrame()
      return before !== undefined
    })
  }

  /** With `trails`, and when a picture that trails moves forward, an earlier time does not count as the past. */
  seek(atMs: number, trails = false): Promise<number> {
    return this.inTurn(async () => {
      const wasPlaying = this.#playing
      this.#isCancelled = false
      if (atMs < this.headMs) {
        const isTrailing = trails || (this.isTrailing && atMs >= this.shownMs)
        this.#playing &&= isTrailing
        this.jumps++
        this.#toPast(Math.max(atMs, this.#projector.history.fromMs), isTrailing)
      } else {
        this.showPresent()
        if (atMs > this.headMs) await this.runAhead(atMs)
        this.pacer.reset(this.#surroundings.nowMs())
        // Stay paused if the user paused during the seek.
        this.#playing = wasPlaying && this.#playing
      }
      this.sendFrame()
      return this.shownMs
    })
  }

  /** Runs at full speed, with progress frames. */
  async runAhead(untilMs: number): Promise<void> {
    this.#goalMs = untilMs
    this.#isCancelled = false
    try {
      await this.runTo(untilMs, () => this.#isCancelled)
    } finally {
      this.#goalMs = undefined
      this.#isJump = true
    }
  }

  /** Runs in slices, emitting frames periodically, until `untilMs` or `isDone`. */
  async runTo(untilMs: number, isDone: () => boolean = () => false): Promise<void> {
    this.#conversion = undefined
    if (this.isTrailing) this.showPresent()
    let lastFrame = this.#surroundings.nowMs()
    while (!(await this.#slice(untilMs, isDone))) {
      this.jumps++
      if (this.#surroundings.nowMs() - lastFrame > hasteFrameMs && !this.isWarmingUp) {
        this.#isJump = true
        this.sendFrame()
        lastFrame = this.#surroundings.nowMs()
      }
      await this.#surroundings.pause(0)
    }
    this.jumps++
  }

  /** Runs one slice. Returns false if its time ran out before `untilMs` or `isDone`. */
  async #slice(untilMs: number, isDone: () => boolean): Promise<boolean> {
    if (this.downloads?.isDue) {
      this.sendFrame()
      await this.downloads.drain()
      this.pacer.reset(this.#surroundings.nowMs())
    }
    const endMs = this.#surroundings.nowMs() + sliceMs
    const { agenda } = this.#cluster.simulation
    let instants = 0
    const isUsedUp = () =>
      this.downloads?.isDue ||
      ((++instants % instantsPerLook === 0 || agenda.hasSlowEntries) && this.#surroundings.nowMs() > endMs)
    return (await this.#cluster.simulation.run(untilMs, () => isDone() || isUsedUp())) || isDone()
  }

  /**
   * Slices end only between instants. A long instant, as when a thousand machines boot, yields here to serve the page.
   */
  giveWay(): Promise<void> | undefined {
    const nowMs = this.#surroundings.nowMs()
    if (nowMs - this.#gaveWayAtMs < sliceMs) return undefined
    this.#gaveWayAtMs = nowMs
    return this.#surroundings.pause(0)
  }

  /** The playback loop, which never ends. It waits while playback is paused. */
  async loop(): Promise<void> {
    this.pacer.reset(this.#surroundings.nowMs())
    for (;;) {
      while (!this.#playing) await new Promise<void>((resolve) => (this.#wake = resolve))
      const beganMs = this.#surroundings.nowMs()
      await this.inTurn(() => this.#playFrame())
      const usedMs = this.#surroundings.nowMs() - beganMs
      if (usedMs > frameMs) this.#gapMs = Math.max(frameMs, this.#gapMs / 2)
      await new Promise<void>((resolve) => {
        // An input ends a long gap early.
        this.#wake = this.#gapMs > frameMs ? resolve : undefined
        void this.#surroundings.pause(Math.max(0, this.#gapMs - usedMs)).then(resolve)
      })
    }
  }

  async #playFrame(): Promise<void> {
    if (!this.#playing) return
    const [projector, pacer, wallMs] = [this.#projector, this.pacer, this.#surroundings.nowMs()]
    pacer.direct(wallMs)
    if (this.isTrailing && pacer.isFree) this.#goOn(this.shownMs, this.headMs)
    const readyAtMs = Math.max(this.headMs, this.clientReadyAtMs())
    const skips = readyAtMs > this.headMs && this.#pastMs === undefined && pacer.maySkip(this.headMs, projector.tale)
    const answerMs = (pacer.isSlowMotion ? this.headMs : readyAtMs) + pacer.commandStrideMs(wallMs)
    const targetMs = pacer.target(this.shownMs, wallMs, projector.tale, skips ? readyAtMs : this.shownMs)
    const stopsAtMessage = pacer.slowsForMessages || (skips && pacer.isSlowMotion)
    const [before, momentMs, cueCount] = [projector.tale, pacer.momentMs, pacer.director?.cueCount]
    const hasNewStep = () => pacer.speed === 'story' && pacer.director?.cueCount !== cueCount
    // A frame ends at a lesson's moment, a new step, or a message that is shown slowly, to be slow from there on.
    const hasNarrated = () =>
      pacer.momentMs !== momentMs || hasNewStep() || (stopsAtMessage && projector.tale !== before)
    if (this.#pastMs !== undefined) this.#goOn(this.#pastMs, Math.min(targetMs, this.headMs), hasNarrated)
    if (this.#pastMs === undefined && !hasNarrated()) await this.#keepUp(targetMs, hasNarrated)
    if (!this.isInPast && (targetMs < answerMs || hasNarrated())) await this.#answer(answerMs)
    if (pacer.speed !== 'story') this.jumps++
    else if (hasNewStep()) pacer.direct(wallMs)
    if (this.#unseen < maxUnseen) this.sendFrame()
  }

  /** Runs the simulation ahead of the picture, in a script only while a command is waited for. */
  async #answer(untilMs: number): Promise<void> {
    const isDone = (): boolean => !this.pacer.keepsUp(this.shownMs) && !this.isAwaited()
    if (untilMs <= this.headMs || isDone()) return
    if (this.#pastMs === undefined) this.#projector.freezeShown()
    this.#pastMs ??= this.headMs
    this.#trails = true
    await this.#keepUp(untilMs, isDone)
  }

  async #keepUp(targetMs: number, isDone: () => boolean): Promise<void> {
    for (let slices = 0; slices < maxSlicesPerFrame; slices++) {
      if (await this.#slice(targetMs, isDone)) return
      await this.#surroundings.pause(0)
    }
  }

  /** Advances through the recorded past, and switches to the live view on reaching the present. */
  #goOn(fromMs: number, untilMs: number, isDone?: () => boolean): void {
    const reachedMs = this.#projector.goOn(fromMs, untilMs, isDone)
    const isOver = reachedMs >= this.headMs
    this.#pastMs = isOver ? undefined : reachedMs
    if (isOver) this.#projector.showLive()
  }

  async #runToMoment(goal: StepGoal): Promise<boolean> {
    const { momentOf } = await import('./moments.ts')
    const { simulation } = this.#cluster
    const moments = goal.type === 'message' ? this.#projector.arrivalsAfter(this.headMs) : []
    const readyAtMs = goal.type === 'message' ? this.clientReadyAtMs() : 0
    const unsubscribe = simulation.trace.subscribe((record) => {
      // Routine messages do not come between a command and its first request.
      if (record.atMs < readyAtMs && this.#projector.rootOf(record.id) === 0) return
      const atMs = momentOf(record, goal)
      if (atMs !== undefined) moments.push(atMs)
    })
    const isThere = () => moments.some((atMs) => atMs <= this.headMs)
    this.#isCancelled = false
    try {
      await this.runTo(this.headMs + stepLimitMs[goal.type], () => isThere() || this.#isCancelled)
    } catch (error) {
      this.#surroundings.fail(error)
      throw error
    } finally {
      unsubscribe()
    }
    this.#isJump = false
    return isThere()
  }

  #toPast(atMs: number, trails: boolean): void {
    this.#trails = trails
    this.#projector.showPast(atMs, trails)
    this.#pastMs = atMs
    this.#isJump = true
  }

  showPresent(): void {
    if (this.#pastMs === undefined) return
    this.#pastMs = undefined
    this.jumps++
    this.#projector.showLive()
    this.#isJump = true
  }

  sendFrame(): void {
    // Playback sets its pace by its frames, so it builds them even if nothing draws them.
    if (!this.#onFrame && !this.#playing) {
      this.#projector.dropChanges()
      this.#terminal.length = 0
      return
    }
    const { simulation, booted } = this.#cluster
    this.#frameNumber += 1
    this.#unseen += 1
    const nowMs = this.shownMs
    if (this.#goalMs !== undefined) this.#projector.dropMessages()
    else if (this.#isJump) this.#projector.sendInFlight(nowMs)
    const rate = this.#playing ? this.pacer.rate(nowMs, this.#projector.tale) : 0
    const skipsViews = !this.#playing && this.#surroundings.skipsViews?.()
    const frame: Frame = {
      number: this.#frameNumber,
      nowMs,
      headMs: this.headMs,
      ...(this.isTrailing && { isTrailing: true }),
      recordedFromMs: this.#projector.history.fromMs,
      ...(this.#goalMs === undefined ? {} : { goalMs: this.#goalMs }),
      ...(this.#conversion && { converted: this.#conversion.fraction }),
      ...(this.#isJump ? { isJump: true } : {}),
      rate,
      ...(rate === heldRate && { isHeld: true }),
      ...(this.pacer.hasTraffic() && { hasTraffic: true }),
      ...(this.isTrafficInside() && { isTrafficInside: true }),
      changeCount: this.changeCount(),
      ...(this.hasFileChanges() && { hasFileChanges: true }),
      playing: this.#playing,
      speed: this.pacer.speed,
      seed: simulation.seed,
      booted,
      ...(skipsViews ? this.#projector.deferChanges() : this.#projector.takeChanges()),
      terminal: this.#terminal.splice(0),
    }
    const longestMs = quietFrameMs[frame.rate === 1 ? 'realTime' : 'faster']
    this.#quietFrames = isQuiet(frame) ? this.#quietFrames + 1 : 0
    this.#gapMs = this.#quietFrames > graceFrames ? Math.min(longestMs, this.#gapMs * gapGrowth) : frameMs
    // Nothing moves while a step is held, unless a command runs.
    if (frame.isHeld && !this.isAwaited() && frame.terminal.length === 0) this.#gapMs = quietFrameMs.faster
    if (this.#gapMs === frameMs) this.#wake?.()
    this.#isJump = false
    const isRoutine = frame.rate === 1 && !frame.isJump && this.#quietFrames > graceFrames
    // The page acknowledges each frame once it has applied it.
    Promise.resolve(this.#onFrame?.(isRoutine ? { ...frame, isRoutine } : frame)).then(
      () => {
        this.#unseen -= 1
      },
      () => undefined,
    )
  }
}

function isQuiet({ rate, objects, terminal, messages, trace }: Frame): boolean {
  const isRoutine = [...messages, ...trace].every(({ root }) => root === 0)
  return rate >= 1 && isRoutine && terminal.length === 0 && !objects.some(({ pod }) => pod)
}
