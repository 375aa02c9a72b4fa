import { GraduationCap, Lightbulb } from 'lucide-react'
import type { ReactNode } from 'react'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { type Remedy, remedyFor, stepsForTask, taskSteps } from '#src/search/task-steps.ts'
import { navigate } from '#src/state/route/navigate.ts'
import type { Condition } from '#workers/contract/lesson.ts'
import { useExam } from '../exam/exam.ts'
import { hostAllows } from '../host-capabilities.ts'
import { useLibrary } from '../sources/library.ts'
import { useLocalize } from '../text/localize.ts'
import './review.css'

type Props = {
  readonly task: string
  readonly condition: Condition
  /** Absent while the task is still to be solved. */
  readonly onShowSolution?: (() => void) | undefined
}

/** Leads from an unmet condition of a task to where it can be learned. */
export function ConditionLink({ task, condition, onShowSolution }: Props): ReactNode {
  const text = useText(lessonText).review
  // Another course's task may have no solution.
  if (condition.isMet || !Object.hasOwn(taskSteps, task)) return null
  const remedy = remedyFor(task, condition)
  if (remedy.type !== 'solution') return <TeachingLink {...remedy} />
  return (
    onShowSolution && (
      <button type="button" className="teaching-link" onClick={onShowSolution}>
        <Lightbulb aria-hidden="true" />
        {text.seeSolution}
      </button>
    )
  )
}

/** The first step of each lesson that teaches a part of the task, or comes nearest. */
export function TaskLinks({ task }: { readonly task: string }): ReactNode {
  return stepsForTask(task)
    .filter(({ place }, index, all) => all.findIndex((other) => other.place.lesson === place.lesson) === index)
    .map((remedy) => <TeachingLink key={remedy.place.lesson} {...remedy} />)
}

function TeachingLink({ type, place }: Exclude<Remedy, { type: 'solution' }>): ReactNode {
  const text = useText(lessonText).review
  const localize = useLocalize()
  const card = useLibrary(({ siteCards }) => siteCards.find(({ key }) => key === place.lesson))
  const isInExam = useExam(({ exam }) => exam !== undefined && exam.phase !== 'finished')
  if (!card || isInExam || !hostAllows('leaveAssignment')) return null
  return (
    <button type="button" className="teaching-link" onClick={() => navigate(place)}>
      <GraduationCap aria-hidden="true" />
      {(type === 'taught' ? text.taughtIn : text.nearestLesson)(localize(card.title))}
    </button>
  )
}
