import type { ReactNode } from 'react'
import { hasWarnings, isSetUpIncomplete } from '#common/lesson/engine/attempt.ts'
import { stepOfPage } from '#common/lesson/step-number.ts'
import { commonText } from '#src/i18n/core/common.ts'
import { lessonFrameText } from '#src/i18n/core/lesson-frame.ts'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { openOverlay } from '#src/state/workspace.ts'
import { announceText } from '#src/ui/announce.ts'
import { Button } from '#src/ui/button.tsx'
import { dispatch } from './driver.ts'
import { cancelSkip } from './enter-step.ts'
import { repeatSetUp } from './page-actions.ts'
import { leaveLesson } from './player.ts'
import { usePlayer } from './player-store.ts'
import { reportFailure } from './run-control.ts'

/** Shown in place of a page until it is set up and the learner has seen its problems. */
export function SetUpStatus({ isExam = false }: { readonly isExam?: boolean }): ReactNode {
  const { player: text, exam } = useText(lessonText)
  const { retry } = useText(commonText)
  const frame = useText(lessonFrameText)
  const { lesson, attempt, activity, connection, error } = usePlayer()
  const result = attempt?.entries[attempt.page]?.result
  const tryAgain = (
    <Button variant="primary" onClick={() => void repeatSetUp()}>
      {retry}
    </Button>
  )
  if (!result && activity !== 'setting-up' && lesson && connection === 'live')
    return <div className="lesson-row">{tryAgain}</div>
  if (error && !result) return null
  if (!lesson || !attempt || !result || activity === 'setting-up') return <SettingUp isExam={isExam} />
  // A page without warnings starts by itself.
  if (!hasWarnings(lesson, attempt, attempt.page) && !error) return <SettingUp isExam={isExam} />
  const isUnsupported = result.problems.some(({ type }) => type === 'unsupported')
  const hasFailed = isSetUpIncomplete(attempt)
  return (
    <div className="lesson-box is-warning" role="alert">
      {result.problems.length > 0 && <strong>{isUnsupported ? text.unsupported : text.setUpFailed}</strong>}
      {result.problems.map(({ script, message }) => (
        <code key={script + message} className="lesson-output">
          {message.startsWith(script) ? message : `${script}: ${message}`}
        </code>
      ))}
      {attempt.page === 0 && lesson.replacedBackend && <p>{text.replacedBackend(lesson.replacedBackend)}</p>}
      <p>
        {text.mayNotWork} {isExam && exam.clockStopped}
      </p>
      <div className="lesson-row">
        {hasFailed && tryAgain}
        <Button {...(!hasFailed && { variant: 'primary' })} onClick={() => void dispatch({ type: 'start' })}>
          {text.startAnyway}
        </Button>
        <Button onClick={() => openOverlay('lessons')}>{frame.catalog}</Button>
      </div>
    </div>
  )
}

export function SettingUp({ isExam }: { readonly isExam: boolean }): ReactNode {
  const { player: text, exam } = useText(lessonText)
  const { lesson, attempt } = usePlayer()
  if (lesson && attempt?.skipFrom !== undefined) {
    const { entries, page } = attempt
    const reached = Math.max(0, entries.length - 1)
    const label = text.entry.preparing(stepOfPage(lesson, page))
    const isPlaying = entries[reached]?.skip && lesson.pages[reached]?.type === 'step'
    return (
      <div className="lesson-waiting">
        <span ref={announceText}>
          {label} {isPlaying && text.entry.playing(stepOfPage(lesson, reached))}
        </span>
        <progress
          aria-label={label}
          max={page + 1}
          value={entries.filter(({ result }) => result).length || undefined}
        />
        <Button size="small" onClick={() => void cancelSkip().catch(reportFailure)}>
          {text.cancel}
        </Button>
      </div>
    )
  }
  return (
    <div className="lesson-waiting">
      <span ref={announceText}>
        {text.settingUp} {isExam && exam.clockStopped}
      </span>
      <progress aria-label={text.settingUp} />
      {/* In an exam, opening another task cancels the set-up. Leaving would hide a clock that keeps running. */}
      {!isExam && (
        <Button size="small" onClick={() => void leaveLesson()}>
          {text.cancel}
        </Button>
      )}
    </div>
  )
}
