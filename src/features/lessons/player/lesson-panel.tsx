import {
  Check,
  Ellipsis,
  Eye,
  FileX,
  Library,
  PencilLine,
  Presentation,
  RefreshCw,
  RotateCcw,
  Send,
  Share2,
  SkipForward,
} from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { fileOfPage } from '#common/lesson/editor-file.ts'
import { isDone, isSolved } from '#common/lesson/engine/attempt.ts'
import { isPresentable } from '#common/lesson/lesson-kind.ts'
import { stepOfPage } from '#common/lesson/step-number.ts'
import { type LessonLabels, lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { useStepText } from '#src/state/lessons/step-buffer.ts'
import { useIsPhone } from '#src/state/window-layout.ts'
import { classNames } from '#src/ui/class-names.ts'
import { Menu } from '#src/ui/menu.tsx'
import type { MenuItem } from '#src/ui/popups.tsx'
import { BackToEditing } from '../author/back-to-editing.tsx'
import { editLesson } from '../author/edit-lesson.ts'
import { showProblem } from '../catalog/open-source.ts'
import { ExamPanel } from '../exam/exam-panel.tsx'
import { useHandIn } from '../homework/hand-in-button.tsx'
import { useAllowsShowMe } from '../homework/use-allows-show-me.ts'
import { hostAllows } from '../host-capabilities.ts'
import { useIsModelAnswer } from '../review/model-answer.ts'
import { ModelAnswerFooter } from '../review/review.tsx'
import { LmsNotice, SentScore } from '../scorm/lms-notice.tsx'
import { isImported, isSiteLesson } from '../sources/library.ts'
import { startTalk } from '../talk/start-talk.ts'
import { useLocalize } from '../text/localize.ts'
import { ChangedNotice } from './changed-notice.tsx'
import { EditionNotice } from './edition-notice.tsx'
import { enterStep, skipStep } from './enter-step.ts'
import { LeaveButton } from './leave-button.tsx'
import { LookupReturn } from './lookup-return.tsx'
import { resetPage, reveal, tryAgain } from './page-actions.ts'
import { PageBody, type PageProps } from './page-body.tsx'
import { openCatalog, PageFooter } from './page-footer.tsx'
import { startLesson } from './player.ts'
import { usePlayer } from './player-store.ts'
import { keepScrollTop } from './reading-position.ts'
import { SetUpStatus } from './set-up-status.tsx'
import { ShareLesson } from './share-lesson.tsx'
import { focusMainButton, useHeadingFocus } from './step-focus.ts'
import { SkipNotice, StepRefusal } from './step-notices.tsx'
import { StepStatus } from './step-status.tsx'
import '../lessons.css'
import './player.css'
import './phone.css'

export function LessonPanel(): ReactNode {
  const text = useText(lessonText).player
  const localize = useLocalize()
  const { lesson, attempt, activity, error, sessionId, isOutdated } = usePlayer()
  const isModelAnswer = useIsModelAnswer()
  const isPhone = useIsPhone()
  useHeadingFocus(attempt?.page)
  if (attempt?.exam === 'running') return <ExamPanel />
  const page = attempt && lesson?.pages[attempt.page]
  const props = lesson && attempt && page && { lesson, attempt, page }
  const entry = attempt?.entries[attempt.page]
  // A control stays in place while its run is played.
  const isStarted = entry?.isStarted === true && (activity !== 'setting-up' || entry.experiment !== undefined)
  const heading = lesson ? localize(lesson.title) : isOutdated ? '' : text.opening
  const title =
    props && !attempt?.exam && lesson?.exams.length === 0 && titleOf(props, props.attempt.page, text, localize)
  // On a phone, it scrolls away with the text.
  const header = (
    <header className="lesson-header">
      {heading !== '' && <h2>{heading}</h2>}
      {props && props.lesson.pages.length > 1 && !isModelAnswer && <PageList {...props} />}
      <LessonMenu />
      <LeaveButton label={text.leave} />
    </header>
  )
  return (
    <div
      className="lesson"
      data-ready={isStarted && activity !== 'setting-up'}
      data-puzzle={lesson?.puzzle && page?.type}
    >
      {isStarted && !isPhone && (
        <button type="button" className="lesson-skip" onClick={focusMainButton}>
          {text.skipText}
        </button>
      )}
      {!isPhone && header}
      <LookupReturn />
      <BackToEditing />
      <LmsNotice />
      <section
        key={`${sessionId} ${attempt?.page}`}
        ref={keepScrollTop}
        className="lesson-body"
        aria-label={text.instructions}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also with the keyboard.
        tabIndex={0}
      >
        {isPhone && header}
        {title && title !== heading && <h3 tabIndex={-1}>{title}</h3>}
        {error && (
          <code className="lesson-box is-danger" role="alert">
            {error}
          </code>
        )}
        <StepRefusal />
        {lesson && attempt && !attempt.exam && isSiteLesson(lesson.id) && (
          <EditionNotice lesson={lesson} page={attempt.page} />
        )}
        {props && isStarted && <SkipNotice {...props} />}
        {props && isStarted ? (
          <PageBody {...props} />
        ) : isOutdated && attempt ? (
          <ChangedNotice lessonKey={attempt.key} />
        ) : (
          <SetUpStatus />
        )}
      </section>
      {props &&
        isStarted &&
        page === props.lesson.pages.at(-1) &&
        isSolved(props.lesson, props.attempt, props.attempt.page) && <SentScore />}
      {props && isStarted && !isModelAnswer && !attempt?.exam && <StepStatus {...props} />}
      {props && isStarted && (isModelAnswer ? <ModelAnswerFooter /> : <PageFooter {...props} />)}
    </div>
  )
}

function titleOf(
  { lesson: { pages } }: PageProps,
  index: number,
  text: LessonLabels['player'],
  localize: ReturnType<typeof useLocalize>,
): string {
  const { title, type = 'step' } = pages[index] ?? {}
  if (title) return localize(title)
  return type === 'step'
    ? text.step(pages.slice(0, index + 1).filter((page) => page.type === 'step').length)
    : text[type]
}

function PageList(props: PageProps): ReactNode {
  const text = useText(lessonText).player
  const localize = useLocalize()
  const { lesson, attempt } = props
  return (
    <ol className="lesson-pages" aria-label={text.pages}>
      {lesson.pages.map((_, index) => {
        const isTicked = isDone(lesson, attempt, index) && index !== attempt.page
        const isSkipped = !isTicked && attempt.entries[index]?.skip !== undefined
        const step = stepOfPage(lesson, index)
        const state = isTicked ? `, ${text.met}` : isSkipped ? `, ${text.entry.skipped}` : ''
        const title = titleOf(props, index, text, localize)
        return (
          <li key={index}>
            <button
              type="button"
              className={classNames('lesson-number', isTicked && 'is-done', isSkipped && 'is-skipped')}
              aria-label={`${step}. ${title}${state}`}
              aria-current={index === attempt.page ? 'step' : undefined}
              data-tooltip={isSkipped ? title + state : title}
              onClick={() => void enterStep(step).catch(showProblem)}
            >
              {isTicked ? <Check /> : step}
            </button>
          </li>
        )
      })}
    </ol>
  )
}

function LessonMenu(): ReactNode {
  const { player: text, exam, author, homework } = useText(lessonText)
  const { lesson, files, attempt, activity } = usePlayer()
  const handIn = useHandIn()
  // A talk plays the solutions.
  const allowsTalk = useAllowsShowMe(attempt)
  const [isSharing, setIsSharing] = useState(false)
  const item = (label: string, icon: ReactNode, onSelect: () => unknown): MenuItem => ({
    name: label,
    label,
    icon,
    onSelect,
  })
  const isModelAnswer = useIsModelAnswer()
  const isReady = lesson && attempt && activity === 'idle' && !isModelAnswer
  const file = isReady ? fileOfPage(lesson.pages, attempt.page) : undefined
  // With an unedited file, Reset does the same as Try again.
  const isEdited = useStepText() !== file?.text
  const ownItems = [
    attempt?.isConcealed && item(text.reveal, <Eye />, reveal),
    isReady && item(text.tryAgain, <RotateCcw />, tryAgain),
    file && isEdited && item(text.reset, <FileX />, () => resetPage()),
    isReady &&
      attempt.page < lesson.pages.length - 1 &&
      item(text.skip, <SkipForward />, () => skipStep().catch(showProblem)),
    lesson && item(text.restart, <RefreshCw />, () => startLesson(lesson.id, { isFresh: true }).catch(showProblem)),
    isReady && !attempt.exam && item(homework.handIn, <Send />, handIn.open),
  ]
  const otherItems = [
    lesson &&
      allowsTalk &&
      isPresentable(lesson) &&
      item(text.present, <Presentation />, () => startTalk(lesson.id).catch(showProblem)),
    isReady &&
      files &&
      lesson.isNative &&
      isImported(lesson.id) &&
      item(author.edit, <PencilLine />, () => editLesson(files).catch(showProblem)),
    lesson && item(text.share, <Share2 />, () => setIsSharing(true)),
    attempt?.exam && item(exam.report, <Library />, () => openCatalog('exam')),
  ]
  const items = [
    ...ownItems,
    ...(hostAllows('leaveAssignment') ? otherItems : [item(homework.tab, <Library />, () => openCatalog('homework'))]),
  ]
  return (
    <>
      <Menu label={text.menu} icon={<Ellipsis />} align="end" items={items.filter((one) => typeof one === 'object')} />
      {handIn.dialog}
      {isSharing && <ShareLesson onClose={() => setIsSharing(false)} />}
    </>
  )
}
