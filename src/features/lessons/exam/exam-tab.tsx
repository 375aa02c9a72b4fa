import { Play } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import type { CatalogSection } from '../../../../lesson/catalog.ts'
import { domainWeights, examDomains, examTaskCount, passingPercent, scoreExam } from '../../../../lesson/exam.ts'
import { Badge } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { useCatalog } from '../catalog/catalog-store.ts'
import { showProblem } from '../catalog/open-source.ts'
import { Conditions } from '../player/conditions.tsx'
import { randomSeed, startLesson } from '../player/player.ts'
import { useLessonText, useLocalize } from '../text/use-lesson-text.ts'
import { type Exam, openTask, reviewTask, startExam, useExam } from './exam.ts'
import { useTimeLeft } from './use-time-left.ts'
import './exam.css'

export function ExamTab({ sections }: { readonly sections: readonly CatalogSection[] }): ReactNode {
  const { exam: text, domains } = useLessonText()
  const { exam } = useExam()
  const [seed, setSeed] = useState(() => String(useCatalog.getState().examSeed ?? randomSeed()))
  const pool = sections.flatMap(({ lessons }) => lessons).filter(({ domain }) => domain)
  if (exam && exam.phase !== 'finished') return <InProgress exam={exam} />
  return (
    <>
      {exam && <Report exam={exam} />}
      <section className="exam-start">
        <div className="lesson-stack">
          <h3>{exam ? text.another : text.heading}</h3>
          <p>{text.rules(Math.min(examTaskCount, pool.length), passingPercent)}</p>
          <p>{text.howItWorks}</p>
          <form
            className="lesson-row is-bottom"
            onSubmit={(event) => {
              event.preventDefault()
              void startExam(pool, Number(seed)).catch(showProblem)
            }}
          >
            <Button type="submit" variant="primary" size="large" icon={<Play />} disabled={pool.length === 0}>
              {text.start}
            </Button>
            <label className="lesson-field">
              {text.seed}
              <input
                className="lesson-input"
                required
                inputMode="numeric"
                pattern="\d{1,9}"
                value={seed}
                onChange={({ target }) => setSeed(target.value)}
              />
            </label>
          </form>
          <p className="catalog-note">{text.unofficial}</p>
        </div>
        {!exam && (
          <dl className="exam-weights">
            {examDomains.map((domain) => (
              <div key={domain}>
                <dt>{domains[domain]}</dt>
                <dd>
                  <progress aria-hidden="true" value={domainWeights[domain]} max={domainWeights.troubleshooting} />
                  {domainWeights[domain]}%
                </dd>
              </div>
            ))}
          </dl>
        )}
      </section>
    </>
  )
}

function InProgress({ exam }: { readonly exam: Exam }): ReactNode {
  const text = useLessonText().exam
  const { seconds, clock } = useTimeLeft(exam.endsAt)
  const isRunning = exam.phase === 'running' && seconds > 0
  return (
    <div className="lesson-waiting">
      <h3>{isRunning ? text.inProgress(clock) : text.timeIsUp}</h3>
      <Button variant="primary" size="large" onClick={() => void openTask(exam.current).catch(showProblem)}>
        {isRunning ? text.resume : text.finishAndGrade}
      </Button>
    </div>
  )
}

function Report({ exam }: { readonly exam: Exam }): ReactNode {
  const { exam: text, domains } = useLessonText()
  const localize = useLocalize()
  const tasks = exam.tasks.map((task, index) => ({ ...task, index, score: task.result?.score ?? 0 }))
  const report = scoreExam(tasks)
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
          <p>{text.reportDetail(passingPercent, exam.seed)}</p>
        </div>
      </header>
      {report.domains.map(({ domain, weight, percent }) => (
        <section key={domain} className="catalog-section">
          <header>
            <h4>{domains[domain]}</h4>
            <p>{text.weight(weight)}</p>
            <span>{Math.round(percent)}%</span>
            <progress aria-hidden="true" value={percent} max={100} />
          </header>
          <ul>
            {tasks
              .filter((task) => task.domain === domain)
              .map(({ key, index, title, score, sessionId, result }) => (
                <li key={key} className="exam-result">
                  <span className={score === 1 ? 'lesson-number is-done' : 'lesson-number'}>{index + 1}</span>
                  <div>
                    {localize(title)}
                    {result && !result.isPassed && <Conditions result={result} />}
                  </div>
                  <span>{result ? `${Math.round(score * 100)}%` : sessionId ? text.notGraded : text.notOpened}</span>
                  {sessionId ? (
                    <Button
                      size="small"
                      aria-label={`${text.replay}: ${localize(title)}`}
                      onClick={() => void reviewTask(index).catch(showProblem)}
                    >
                      {text.replay}
                    </Button>
                  ) : (
                    <Button
                      size="small"
                      variant="quiet"
                      aria-label={`${text.practice}: ${localize(title)}`}
                      onClick={() => void startLesson(key).catch(showProblem)}
                    >
                      {text.practice}
                    </Button>
                  )}
                </li>
              ))}
          </ul>
        </section>
      ))}
    </section>
  )
}
