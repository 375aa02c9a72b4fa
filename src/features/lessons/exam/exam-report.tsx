import { BookOpen } from 'lucide-react'
import type { ReactNode } from 'react'
import type { LessonCard } from '#common/lesson/catalog.ts'
import { passingPercent } from '#common/lesson/exam.ts'
import { examQuery } from '#common/lesson/exam-draws/exam-link.ts'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { navigate } from '#src/state/route/navigate.ts'
import { timeText } from '#src/state/time/time-text.ts'
import { Badge } from '#src/ui/badge.tsx'
import { Button } from '#src/ui/button.tsx'
import { showProblem } from '../catalog/open-source.ts'
import { useLocalize } from '../text/localize.ts'
import { reviewTask, scoreOf } from './exam.ts'
import { formatLabel } from './format-label.ts'
import { GradedConditions } from './graded-conditions.tsx'
import { lessonsToStudy } from './lessons-to-study.ts'
import type { Exam, Task } from './stored-exams.ts'

type Props = { readonly exam: Exam; readonly cards: readonly LessonCard[] }

export function ExamReport({ exam, cards }: Props): ReactNode {
  const all = useText(lessonText)
  const { exam: text, domains } = all
  const report = scoreOf(exam)
  const isPassed = report.percent >= passingPercent
  return (
    <section className="exam-report" aria-label={text.report}>
      <header>
        <strong>{report.percent}%</strong>
        <div>
          <h3>
            {text.report}{' '}
            <Badge tone={isPassed ? 'success' : 'warning'}>{isPassed ? text.passed : text.notPassed}</Badge>
          </h3>
          {!isPassed && <p>{text.onTheHardSide}</p>}
          <p>
            {formatLabel(exam, all)}
            {!exam.avoidsRepeats && (
              <>
                {' · '}
                <a href={examQuery(exam)} title={text.link} target="_blank" rel="noreferrer">
                  {text.seed} {exam.seed}
                </a>
              </>
            )}
            . {text.reportDetail(passingPercent)}
          </p>
        </div>
      </header>
      {report.domains.map(({ domain, weight, percent }) => (
        <section key={domain} className="catalog-section">
          <header>
            <h4>{domains[domain]}</h4>
            <p>{text.weight(weight)}</p>
            <span>{percent}%</span>
            <progress aria-hidden="true" value={percent} max={100} />
          </header>
          <ul>
            {exam.tasks.map(
              (task, index) => task.domain === domain && <TaskResult key={task.key} task={task} index={index} />,
            )}
          </ul>
        </section>
      ))}
      <Recommended exam={exam} cards={cards} />
    </section>
  )
}

function TaskResult({ task, index }: { readonly task: Task; readonly index: number }): ReactNode {
  const text = useText(lessonText).exam
  const title = useLocalize()(task.title)
  const { key, sessionId, result, spentMs } = task
  const action = sessionId ? text.review : text.practice
  const practice = (): void => navigate({ lesson: key })
  const open = (): void => (sessionId ? void reviewTask(index).catch(showProblem) : practice())
  return (
    <li className="exam-result">
      <span className={result?.score === 1 ? 'lesson-number is-done' : 'lesson-number'}>{index + 1}</span>
      <div>
        {title}
        {spentMs !== undefined && <small>{text.timeSpent(timeText(spentMs, 0))}</small>}
        {result && !result.isPassed && <GradedConditions task={key} result={result} onShowSolution={open} />}
      </div>
      <span>{result ? `${Math.round(result.score * 100)}%` : sessionId ? text.notGraded : text.notOpened}</span>
      <span className="exam-actions">
        <Button
          size="small"
          {...(!sessionId && { variant: 'quiet' })}
          aria-label={`${action}: ${title}`}
          onClick={open}
        >
          {action}
        </Button>
        {sessionId && result?.score !== 1 && (
          <Button size="small" variant="quiet" aria-label={`${text.retry}: ${title}`} onClick={practice}>
            {text.retry}
          </Button>
        )}
      </span>
    </li>
  )
}

function Recommended({ exam, cards }: Props): ReactNode {
  const text = useText(lessonText).exam
  const localize = useLocalize()
  const gains = lessonsToStudy(exam).flatMap(({ lesson, percent }) => {
    const card = cards.find(({ key }) => key === lesson)
    return card ? { ...card, points: Math.max(1, Math.round(percent)) } : []
  })
  if (gains.length === 0) return null
  return (
    <div className="exam-recommended">
      <span>{text.recommended}</span>
      {gains.map(({ key, title, points }) => (
        <Button key={key} size="small" variant="quiet" icon={<BookOpen />} onClick={() => navigate({ lesson: key })}>
          {text.gain(localize(title), points)}
        </Button>
      ))}
    </div>
  )
}
