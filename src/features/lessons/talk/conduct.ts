// Makes the cluster follow the slide on the stage. The engine only ever moves forward: a slide that has been shown is a
// moment in the run's history. One loop does everything in order, so keys can come at any speed.
import { type Slide, talkSlides } from '../../../../lesson/talk/slides.ts'
import type { Lesson } from '../../../../workers/contract/lesson.ts'
import { lessonApi, pause, play, recording, seek, setSpeed } from '../../../bridge/commands.ts'
import { currentCluster } from '../../../state/cluster/cluster-store.ts'
import { typeInTerminal } from '../../../state/input/command-request.ts'
import { useSession } from '../../../state/storage/session.ts'
import { useBranches } from '../../../state/time/branches.ts'
import { usePlayback } from '../../../state/time/playback.ts'
import { endComparison, homeView, replaceView, showCurrentBranch } from '../../../state/views/shown-view.ts'
import { dispatch } from '../player/driver.ts'
import { pacePage } from '../player/moment.ts'
import { usePlayer } from '../player/player-store.ts'
import { isLive, reportFailure } from '../player/run-control.ts'
import { localize } from '../text/localize.ts'
import { beginDetour } from './detour.ts'
import { finishRun, logRuns, sleep, startRun, watchRun } from './page-run.ts'
import { talkOf } from './start-talk.ts'
import {
  closeTalk,
  openTalk,
  perform,
  recordSlideTime,
  reportStatus,
  saveTalk,
  type TalkRun,
  type TalkStatus,
  useTalk,
} from './talk-store.ts'

/** How long the cluster plays on before a page's run, in virtual time. Much longer, and it would no longer match the text. */
const maxIdleMs = 90_000
/** In virtual time: the replay of a moment starts this long before it, and jumps over the last part. */
const [leadInMs, arrivalMs] = [2000, 40]
/** In virtual time. At the instant of its deletion, a pod still looks ready: the kubelet has yet to react. */
const afterDeletionMs = 50

/** Scripts that wait for the detour to begin. */
const detourScripts: string[] = []

export function runInDetour(script: string): void {
  detourScripts.push(script)
  perform('terminal')
}

/** Returns the function that stops it. */
export function conduct(lesson: Lesson): () => void {
  const saved = talkOf(usePlayer.getState().sessionId)
  const slides = talkSlides(lesson, saved.language)
  // A run that a reload has cut short starts again.
  const runs = Object.fromEntries(Object.entries(saved.runs).filter(([, run]) => run?.toMs !== undefined))
  openTalk({ ...saved, runs }, slides)
  const conductor = new Conductor(lesson, slides)
  const stopLogging = logRuns()
  void conductor.loop()
  return () => {
    conductor.isActive = false
    stopLogging()
    closeTalk()
    endComparison()
  }
}

class Conductor {
  isActive = true
  readonly #lesson: Lesson
  readonly #slides: readonly Slide[]
  /** The slide that the cluster last followed. */
  #shown = -1
  /** The move that the cluster is following. */
  #move = 0

  constructor(lesson: Lesson, slides: readonly Slide[]) {
    this.#lesson = lesson
    this.#slides = slides
  }

  async loop(): Promise<void> {
    while (this.isActive) {
      const { index, isDetour, moves } = useTalk.getState()
      const isCurrent = (): boolean => this.isActive && useTalk.getState().moves === moves
      this.#move = moves
      this.#save()
      try {
        await (isDetour ? this.#detour(index, isCurrent) : this.#show(index, isCurrent))
      } catch (error) {
        if (this.isActive) reportFailure(error)
      }
      this.#shown = index
      this.#report('ready')
      this.#save()
      await nextMove(isCurrent)
    }
  }

  async #show(index: number, isCurrent: () => boolean): Promise<void> {
    const slide = this.#slides[index]
    const page = slide && this.#lesson.pages[slide.page]
    if (!slide || !page) return
    const hadStarted = useTalk.getState().runs[slide.page] !== undefined
    await this.#catchUp(index, isCurrent)
    if (!isCurrent() || slide.type === 'recap') return
    const { runs, times } = useTalk.getState()
    const run = runs[slide.page]
    if (run && slide.type === 'run') return this.#showRun(index, slide.page, run, hadStarted, isCurrent)
    if (run?.momentMs !== undefined && slide.type === 'event') {
      const { momentMs } = run
      const toMs = momentMs + (page.moment?.type === 'deleted' ? afterDeletionMs : 0)
      return this.#replay(index, slide.page, { ...run, fromMs: momentMs - leadInMs, toMs }, isCurrent)
    }
    const isLatest = slide.page === this.#openPage()
    const startMs = usePlayer.getState().attempt?.entries[slide.page]?.result?.readyAtMs ?? 0
    const isAfterRun = index > this.#runIndex(slide.page)
    const atMs = (isAfterRun && run?.toMs) || (times[index] ?? run?.fromMs ?? (isLatest ? undefined : startMs))
    if (atMs !== undefined) return this.#seek(slide.page, atMs)
    await this.#seek(slide.page, Number.POSITIVE_INFINITY)
    this.#report('ready')
    // Both sides of a comparison must act at the same moment.
    if (!page.comparison && slide.type !== 'title') await playUntil(startMs + maxIdleMs, isCurrent)
    const leftMs = currentCluster().nowMs
    if (this.isActive) recordSlideTime(index, leftMs)
  }

  async #showRun(
    index: number,
    page: number,
    run: TalkRun,
    hadStarted: boolean,
    isCurrent: () => boolean,
  ): Promise<void> {
    const { toMs } = run
    if (toMs !== undefined) return this.#replay(index, page, { ...run, toMs }, isCurrent)
    this.#report('running')
    // The talk may have gone back before the run had ended.
    if (hadStarted && usePlayback.getState().isPast) await this.#seek(page, run.fromMs)
    else this.#arrange(page)
    return watchRun(page, this.#lesson.pages[page]?.verify !== undefined, isCurrent)
  }

  /** Plays a span of history, slowly around the page's moment. Coming from a later slide, it shows only the end. */
  async #replay(
    index: number,
    page: number,
    span: TalkRun & { readonly toMs: number },
    isCurrent: () => boolean,
  ): Promise<void> {
    const { fromMs, toMs, momentMs, speed } = span
    if (this.#shown >= 0 && this.#shown < index && !this.#isAbandoned(page, toMs)) {
      await this.#seek(page, fromMs)
      this.#report('running')
      await lessonApi().slowAround(momentMs === undefined ? undefined : { atMs: momentMs }, 0)
      await setSpeed(speed)
      await playUntil(toMs - arrivalMs, isCurrent)
      await pause()
      await pacePage(this.#openPage())
      await setSpeed(usePlayer.getState().speed ?? speed)
    }
    if (isCurrent()) await this.#seek(page, toMs)
  }

  /** Opens the pages, and runs the solutions, that come before a slide. */
  async #catchUp(index: number, isCurrent: () => boolean): Promise<void> {
    await this.#whenIdle()
    const target = this.#slides[index]?.page ?? 0
    for (let at = this.#openPage(); at <= target && isCurrent(); at++) {
      const page = this.#lesson.pages[at]
      if (!page || page.type === 'finish') return
      if (at > this.#openPage()) {
        this.#report('preparing')
        showCurrentBranch()
        await dispatch({ type: 'open', page: at })
        await this.#whenIdle()
      }
      // The presenter window lists the set-up's warnings.
      await dispatch({ type: 'start' })
      const runIndex = this.#runIndex(at)
      if (index < runIndex || !isCurrent()) continue
      if (!useTalk.getState().runs[at]) await startRun(at)
      if (index > runIndex) await this.#finish(at)
    }
  }

  async #finish(page: number): Promise<void> {
    const run = useTalk.getState().runs[page]
    if (!run || run.toMs !== undefined || !this.isActive) return
    this.#report('skipping')
    await finishRun(page, this.#lesson.pages[page]?.verify !== undefined)
  }

  async #detour(index: number, isCurrent: () => boolean): Promise<void> {
    await this.#catchUp(index, isCurrent)
    if (!isCurrent()) return
    const page = this.#openPage()
    if (this.#slides[index]?.type === 'run') await this.#finish(page)
    // A run that was left unfinished must not take the detour's output for its own.
    else if (useTalk.getState().runs[page]?.toMs === undefined) {
      const { nowMs } = currentCluster()
      await this.#finish(page)
      await seek(nowMs)
    }
    showCurrentBranch()
    const end = await beginDetour()
    this.#report('ready')
    while (isCurrent()) {
      for (const script of detourScripts.splice(0)) typeInTerminal(script)
      await sleep()
    }
    if (this.isActive) await end()
  }

  /** Shows a page's view at a moment of the recorded past, or at the present if that is earlier. */
  async #seek(page: number, atMs: number): Promise<void> {
    await pause()
    const isAbandoned = this.#isAbandoned(page, atMs)
    this.#arrange(page, isAbandoned ? atMs : undefined)
    if (isAbandoned) return
    // The page's frames may lag behind the worker's present.
    await seek(atMs < currentCluster().headMs ? atMs : Math.min(atMs, (await recording()).untilMs))
  }

  #arrange(index: number, branchAtMs?: number): void {
    const { pages } = this.#lesson
    // The diagram cannot show another branch, and the page that compares with it always has a view.
    const compared = branchAtMs === undefined ? index : index + 1
    const view =
      branchAtMs !== undefined && (pages[index]?.view ?? homeView) === homeView
        ? pages[compared]?.view
        : pages[index]?.view
    const labels = pages[compared]?.comparison
    replaceView({
      name: view ?? homeView,
      trail: [],
      isPinned: view !== undefined,
      comparedBranch: (labels && usePlayer.getState().attempt?.entries[compared - 1]?.branch) ?? '',
      branchLabels: labels?.map((label) => localize(label)),
      branchAtMs,
    })
  }

  /** A comparison starts again before the previous page's change. From there on, that page's history is another branch. */
  #isAbandoned(page: number, atMs: number): boolean {
    const name = usePlayer.getState().attempt?.entries[page]?.branch
    return useBranches.getState().others.some((branch) => branch.name === name && atMs > branch.partedAtMs)
  }

  #openPage(): number {
    return usePlayer.getState().attempt?.page ?? 0
  }

  /** Infinite for a page that has nothing to run. */
  #runIndex(page: number): number {
    const index = this.#slides.findIndex((slide) => slide.page === page && slide.type === 'run')
    return index < 0 ? Number.POSITIVE_INFINITY : index
  }

  async #whenIdle(): Promise<void> {
    while (this.isActive && (!isLive() || usePlayer.getState().activity !== 'idle')) await sleep()
  }

  #report(status: TalkStatus): void {
    if (this.isActive && useTalk.getState().moves === this.#move) reportStatus(status)
  }

  #save(): void {
    // The session's ID changes if another tab takes the session.
    if (this.isActive && usePlayer.getState().lesson === this.#lesson)
      saveTalk({ ...useTalk.getState(), sessionId: useSession.getState().id })
  }
}

async function playUntil(atMs: number, isCurrent: () => boolean): Promise<void> {
  if (currentCluster().nowMs >= atMs) return
  await play()
  while (isCurrent() && currentCluster().nowMs < atMs) await sleep()
  if (isCurrent()) await pause()
}

function nextMove(isCurrent: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const look = (): void => {
      if (isCurrent()) return
      stop()
      resolve()
    }
    const stop = useTalk.subscribe(look)
    look()
  })
}
