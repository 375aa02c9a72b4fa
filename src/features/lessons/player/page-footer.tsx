import { ArrowDown, ArrowRight, Lightbulb, ListChecks, Play, RotateCcw } from 'lucide-react'
import type { ReactNode } from 'react'
import { isPredicting, isSolved } from '#common/lesson/engine/attempt.ts'
import { parseIncidentKey } from '#common/lesson/incidents/incident-key.ts'
import { isTeaching } from '#common/lesson/lesson-kind.ts'
import { incidentText } from '#src/i18n/lessons/incidents.ts'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { openOverlay } from '#src/state/workspace.ts'
import { answerPress } from '#src/ui/answer-press.ts'
import { Button } from '#src/ui/button.tsx'
import { IconButton } from '#src/ui/icon-button.tsx'
import { selectCatalogTab } from '../catalog/catalog-store.ts'
import { showProblem } from '../catalog/open-source.ts'
import { useAllowsShowMe } from '../homework/use-allows-show-me.ts'
import { useIsAssigned } from '../homework/use-is-assigned.ts'
import { hostAllows } from '../host-capabilities.ts'
import { isImported } from '../sources/library.ts'
import { nextStep } from './enter-step.ts'
import { check, showHint, showSolution, tryAgain } from './page-actions.ts'
import type { PageProps } from './page-body.tsx'
import { startLesson } from './player.ts'
import { usePlayer } from './player-store.ts'
import { useNextLesson } from './use-next-lesson.ts'

export function PageFooter({ lesson, attempt, page }: PageProps): ReactNode {
  const text = useText(lessonText)
  const { another } = useText(incidentText)
  const activity = usePlayer((player) => player.activity)
  const nextKey = useNextLesson(attempt.key)?.key
  const allowsShowMe = useAllowsShowMe(attempt)
  const isAssigned = useIsAssigned(attempt)
  const index = attempt.page
  const isDone = isSolved(lesson, attempt, index)
  const hintsLeft = page.hints.length - (attempt.hints[index] ?? 0)
  const isAsking = isPredicting(lesson, attempt)
  const isSkipped = attempt.entries[index]?.skip !== undefined
  const isUnchecked = page.verify !== undefined && !isSkipped && !attempt.passed.includes(index)
  const primary = (): { readonly label: string; readonly icon: ReactNode; perform(): void } => {
    const next = (label: string, perform: () => void) => ({ label, icon: <ArrowRight />, perform })
    if (attempt.exam) return next(text.exam.report, () => openCatalog('exam'))
    if (isSkipped) return { label: text.player.entry.doStep, icon: <RotateCcw />, perform: () => void tryAgain() }
    if (isAsking || (isUnchecked && isTeaching(lesson))) return next(text.player.next, showOpenQuestion)
    if (isUnchecked)
      return {
        label: activity === 'checking' ? text.player.checking : text.player.check,
        icon: <ListChecks />,
        perform: () => void check(),
      }
    if (!isDone) return { label: text.player.toQuestion, icon: <ArrowDown />, perform: showOpenQuestion }
    if (index < lesson.pages.length - 1) return next(text.player.next, () => void nextStep().catch(showProblem))
    if (isAssigned || !hostAllows('leaveAssignment')) return next(text.homework.tab, () => openCatalog('homework'))
    if (parseIncidentKey(attempt.key)) return next(another, () => openCatalog('incidents'))
    if (nextKey) return next(text.player.nextLesson, () => void startLesson(nextKey).catch(showProblem))
    return next(text.catalog.all, () => openCatalog(isImported(attempt.key) ? 'imports' : 'site'))
  }
  const { label, icon, perform } = primary()
  const isBlocked = activity !== 'idle' || isAsking || (isUnchecked && isTeaching(lesson))
  return (
    <footer className="lesson-footer">
      {!isDone && !isSkipped && !isAsking && !attempt.exam && hintsLeft > 0 && (
        <Button variant="quiet" icon={<Lightbulb />} onClick={showHint}>
          {text.player.hintsLeft(hintsLeft)}
        </Button>
      )}
      {isUnchecked && !isAsking && !attempt.exam && allowsShowMe && page.solution !== undefined && (
        <Button variant="quiet" icon={<Play />} onClick={() => void showSolution()}>
          {text.player.showMe}
          {hostAllows('reportScore') && <small className="lesson-cost"> {text.player.showMeCost}</small>}
        </Button>
      )}
      {isUnchecked && !isAsking && !attempt.exam && (
        <IconButton label={text.player.tryAgain} icon={<RotateCcw />} onClick={() => void tryAgain()} />
      )}
      {isAsking && (
        <Button variant="quiet" icon={<ArrowDown />} onClick={showOpenQuestion}>
          {text.player.predictFirst}
        </Button>
      )}
      <span className="lesson-spacer" />
      {/* Not `disabled`, which would drop the keyboard focus during a check. */}
      <Button
        variant="primary"
        icon={icon}
        aria-disabled={isBlocked}
        onClick={({ currentTarget }) => isBlocked || answerPress(currentTarget, perform)}
      >
        {label}
      </Button>
    </footer>
  )
}

/** The question that keeps the page from being solved may be below the fold. */
function showOpenQuestion(): void {
  const quiz = document.querySelector('.lesson-prediction, .lesson-quiz:not(:has(strong.is-right))')
  quiz?.scrollIntoView({ block: 'nearest' })
  quiz?.querySelector<HTMLElement>('input, button')?.focus()
}

export function openCatalog(tab: string): void {
  selectCatalogTab(tab)
  openOverlay('lessons')
}
