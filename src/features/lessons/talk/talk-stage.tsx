import {
  ChevronLeft,
  ChevronRight,
  KeyRound,
  ListOrdered,
  LogOut,
  Maximize,
  Presentation,
  QrCode,
  SquareTerminal,
} from 'lucide-react'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { TalkSteps } from '#src/explain/talk-steps.tsx'
import { diagramText } from '#src/i18n/core/diagram.ts'
import { talkText } from '#src/i18n/lessons/talk.ts'
import { useText } from '#src/i18n/text.ts'
import { holdTerminalKeys, takeHeldKeys } from '#src/state/input/held-keys.ts'
import { letterOf, listenToTalkKeys, publishRemote, useTalkRemote, withdrawRemote } from '#src/state/lessons/talk.ts'
import { chooseChain } from '#src/state/narration/call-display.ts'
import { showRejection } from '#src/state/storage/page-problems.ts'
import { usePlayback } from '#src/state/time/playback.ts'
import { announceChanges } from '#src/ui/announce.ts'
import { Button } from '#src/ui/button.tsx'
import { classNames } from '#src/ui/class-names.ts'
import { IconButton } from '#src/ui/icon-button.tsx'
import { nextFrame } from '#src/ui/next-frame.ts'
import { whenIdle } from '#src/ui/when-idle.ts'
import type { Lesson } from '#workers/contract/lesson.ts'
import { showProblem } from '../catalog/open-source.ts'
import { ChangedNotice } from '../player/changed-notice.tsx'
import { usePlayer } from '../player/player-store.ts'
import { runTalk } from '../sources/library.ts'
import { studentLink } from '../sources/student-link.ts'
import { useLocalize } from '../text/localize.ts'
import { parseMarkdown } from '../text/parse-markdown.ts'
import { conduct, perform, runInDetour } from './driver.ts'
import { highlightSlide } from './highlight-slide.ts'
import { holdStepFrame, useTalkFrames } from './hold-step-frame.ts'
import { LessonQr } from './lesson-qr.tsx'
import { isUnmet, outlineOf, stepsOf } from './outline.ts'
import { SlideBody } from './slide-body.tsx'
import { endTalk, toggleFullScreen } from './start-talk.ts'
import { hasLowBand } from './talk-frames.ts'
import { useTalk } from './talk-store.ts'
import '../lessons.css'
import './talk.css'

type Props = {
  readonly view: ReactNode
  /** Stays mounted, because it types the lesson's commands. */
  readonly terminal: ReactNode
  readonly runLink: () => Promise<string>
  /** False if the browser opens no window. */
  readonly onOpenPresenter: () => boolean
  readonly onStage: () => void
}

/** What the room sees: a slide's words above the lesson's view. */
export function TalkStage({ view, terminal, runLink, onOpenPresenter, onStage }: Props): ReactNode {
  const text = useText(talkText)
  const { stage } = useText(diagramText)
  const localize = useLocalize()
  const { lesson, files, attempt, error, isOutdated } = usePlayer()
  const talk = useTalk()
  const isPlaying = usePlayback(({ playing }) => playing)
  const { slides, index, status, cover, isDetour } = talk
  useEffect(() => lesson && conduct(lesson), [lesson])
  useEffect(() => lesson && publishOutline(lesson), [lesson])
  const openPresenter = (): void => {
    if (!onOpenPresenter()) showRejection(text.popupBlocked)
  }
  useKeys({ p: openPresenter, f: toggleFullScreen })
  const slide = slides[index]
  useEffect(() => (slide && !isDetour ? highlightSlide(slide) : undefined), [slide, isDetour])
  const nextText = slides[index + 1]?.text
  // The parser compiles each of its patterns on first use.
  useEffect(() => (nextText ? whenIdle(() => parseMarkdown(nextText)) : undefined), [nextText])
  const page = slide && lesson?.pages[slide.page]
  const frame = useTalkFrames(lesson)[slide?.page ?? -1]
  useEffect(() => (page && !isDetour ? holdStepFrame(page, frame) : undefined), [page, frame, isDetour])
  useEffect(() => {
    if (!talk.isRecorded) return undefined
    chooseChain('first-call')
    return () => chooseChain('explained')
  }, [talk.isRecorded])
  const span = slide && talk.recorded?.spans[slide.page]
  const isLow = lesson !== undefined && !span?.isEdit && hasLowBand(lesson, slides, slide?.page ?? 0)
  const isTerminalOpen = isDetour && status === 'ready'
  const terminalPane = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (isTerminalOpen) terminalPane.current?.querySelector<HTMLElement>('.xterm textarea')?.focus()
  }, [isTerminalOpen])
  useEffect(() => {
    // Keys that were meant for an abandoned detour must not run in the next one.
    if (!isDetour) takeHeldKeys()
  }, [isDetour])
  const isFull = !isDetour && (!slide || slide.type === 'title' || slide.type === 'recap')
  const isViewHidden = useIsViewHidden(isFull)
  const label =
    slide && ['question', 'change', 'answer', 'event', 'recap'].includes(slide.type) && text.types[slide.type]
  const heading = lesson && localize((slide?.type !== 'title' && page?.title) || lesson.title)
  return (
    <section
      className={classNames('talk', isFull && 'is-full', isDetour && 'is-detour', !isPlaying && 'is-paused')}
      aria-label={text.stage}
      data-low={isLow}
      data-slide={index + 1}
      data-type={slide?.type}
      data-status={status}
      data-unmet={lesson?.pages.some((_, at) => isUnmet(lesson, talk, at, { attempt })) || undefined}
    >
      {lesson && slide?.type !== 'title' && <h1 className="sr-only">{localize(lesson.title)}</h1>}
      <div className="talk-band">
        <header>
          {label && !isDetour && <strong>{label}</strong>}
          <h2>
            {isDetour ? text.detour : slide?.type !== 'title' && (slide?.text !== heading || span?.action) && heading}
          </h2>
          {status !== 'ready' && status !== 'running' && <span className="talk-status">{text.status[status]}</span>}
          {slide && <span>{text.position(index + 1, slides.length)}</span>}
          {isDetour && <Button onClick={() => perform('return')}>{text.backToTalk}</Button>}
        </header>
        <div className="talk-body">
          <div ref={announceChanges} className="talk-slide" hidden={isDetour}>
            {slide?.type === 'title' && <h1>{heading}</h1>}
            {slide && slide.text !== '' && <SlideBody slide={slide} lessonPage={page} isLow={isLow} />}
            {index === 0 && <p className="talk-keys">{text.keys}</p>}
            {index === 0 && attempt?.key === runTalk.key && (
              // As with the controls, Space must not press a clicked button again.
              <div className="talk-options" onMouseDownCapture={(event) => event.preventDefault()}>
                <Button variant="primary" onClick={() => perform('next')}>
                  {text.ofRun.start}
                </Button>
                <Button onClick={openPresenter}>{text.presenter}</Button>
                <Button onClick={() => void endTalk().then(onStage, showProblem)}>{stage}</Button>
              </div>
            )}
            {isOutdated && attempt && <ChangedNotice lessonKey={attempt.key} />}
            {error && <p role="alert">{error}</p>}
          </div>
          <div
            ref={terminalPane}
            className={classNames('stage-terminal', !isTerminalOpen && 'is-hidden')}
            inert={!isTerminalOpen}
          >
            {terminal}
          </div>
        </div>
      </div>
      <div className="talk-view" inert={isViewHidden}>
        {view}
      </div>
      <Controls onOpenPresenter={openPresenter} />
      {cover === 'blank' && <div className="talk-blank" role="img" aria-label={text.blank} />}
      {cover === 'steps' && lesson && (
        <TalkSteps
          title={text.steps}
          closeLabel={text.close}
          steps={stepsOf(lesson, talk)}
          onJump={perform}
          onClose={() => perform('return')}
        />
      )}
      {cover === 'qr-code' && lesson && files && (
        <LessonQr
          lessonLink={studentLink(lesson.id, files)}
          isRunOnly={talk.isRecorded}
          runLink={runLink}
          onClose={() => perform('return')}
        />
      )}
    </section>
  )
}

/** After a slide that covered it, the next one's words are painted first, and the view follows. */
function useIsViewHidden(isCovered: boolean): boolean {
  const [wasCovered, setWasCovered] = useState(isCovered)
  useEffect(() => {
    void nextFrame().then(() => setWasCovered(isCovered))
  }, [isCovered])
  return isCovered || wasCovered
}

const controlsShownMs = 2500

/** They appear when the pointer moves, and for the keyboard's focus. */
function Controls({ onOpenPresenter }: { readonly onOpenPresenter: () => void }): ReactNode {
  const text = useText(talkText)
  const isRevealed = useTalk((talk) => talk.isRevealed)
  const [isShown, setIsShown] = useState(false)
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const show = (): void => {
      setIsShown(true)
      clearTimeout(timer)
      timer = setTimeout(() => setIsShown(false), controlsShownMs)
    }
    addEventListener('pointermove', show)
    return () => {
      clearTimeout(timer)
      removeEventListener('pointermove', show)
    }
  }, [])
  return (
    // A clicked button must not take the focus, or Space would press it again.
    <nav
      className={classNames('talk-controls', isShown && 'is-shown')}
      aria-label={text.controls}
      onMouseDownCapture={(event) => event.preventDefault()}
    >
      <IconButton label={text.previous} keys="PageUp" icon={<ChevronLeft />} onClick={() => perform('back')} />
      <IconButton label={text.next} keys="PageDown" icon={<ChevronRight />} onClick={() => perform('next')} />
      <IconButton label={text.steps} keys="o" icon={<ListOrdered />} onClick={() => perform('steps')} />
      <IconButton label={text.terminal} keys="t" icon={<SquareTerminal />} onClick={() => perform('terminal')} />
      <IconButton
        label={isRevealed ? text.conceal : text.reveal}
        keys="r"
        icon={<KeyRound />}
        onClick={() => perform('reveal')}
      />
      <IconButton label={text.qrCode} keys="q" icon={<QrCode />} onClick={() => perform('qr-code')} />
      <IconButton label={text.presenter} keys="p" icon={<Presentation />} onClick={onOpenPresenter} />
      <IconButton label={text.fullScreen} keys="f" icon={<Maximize />} onClick={toggleFullScreen} />
      <IconButton label={text.end} icon={<LogOut />} onClick={() => void endTalk().catch(showProblem)} />
    </nav>
  )
}

/** The keys of both windows, and the letters that only this one has. */
function useKeys(letters: Readonly<Record<string, () => void>>): void {
  // Registered first, so that no other listener sees a key that it holds.
  useEffect(() => holdTerminalKeys(() => useTalk.getState().isDetour && useTalk.getState().status !== 'ready'), [])
  useEffect(() => listenToTalkKeys(perform), [])
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      if (!event.ctrlKey && !event.metaKey && !event.altKey && !event.repeat && !useTalk.getState().isDetour)
        letters[letterOf(event)]?.()
    }
    addEventListener('keydown', onKeyDown)
    return () => removeEventListener('keydown', onKeyDown)
  })
}

function publishOutline(lesson: Lesson): () => void {
  const publish = (): void => {
    const outline = outlineOf(lesson, useTalk.getState(), usePlayer.getState())
    if (JSON.stringify(outline) !== JSON.stringify(useTalkRemote.getState().remote?.outline))
      publishRemote({ outline, perform, run: runInDetour })
  }
  const stops = [useTalk.subscribe(publish), usePlayer.subscribe(publish)]
  publish()
  return () => {
    for (const stop of stops) stop()
    withdrawRemote()
  }
}
