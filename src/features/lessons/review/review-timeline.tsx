import { ChevronRight, CircleCheck, CircleMinus, CornerDownRight, Flag, TriangleAlert, Zap } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { seek } from '#src/bridge/commands.ts'
import { type LessonLabels, lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { currentCluster } from '#src/state/cluster/cluster-store.ts'
import { timeText } from '#src/state/time/time-text.ts'
import { homeView, openView } from '#src/state/views/shown-view.ts'
import { targetLabel } from '#src/state/views/target-label.ts'
import { announceText } from '#src/ui/announce.ts'
import { Button } from '#src/ui/button.tsx'
import type { LessonPage } from '#workers/contract/lesson.ts'
import type { ReviewEntry } from '#workers/contract/review.ts'
import { replay } from '../player/page-actions.ts'
import { reportFailure } from '../player/run-control.ts'
import { useLocalize } from '../text/localize.ts'
import { cancelReview, startReview, useReview } from './review-store.ts'

const icons = {
  fault: Zap,
  effect: CornerDownRight,
  change: ChevronRight,
  look: ChevronRight,
  met: CircleCheck,
  lost: CircleMinus,
  harm: TriangleAlert,
  solved: Flag,
}
const conditionKinds = {
  met: 'met',
  restored: 'met',
  lost: 'lost',
  broken: 'harm',
  mistake: 'harm',
  detour: 'harm',
} as const

type Row = { readonly kind: keyof typeof icons; readonly label?: string; readonly code?: string }
type Props = { readonly page: LessonPage; readonly readyAtMs: number }

/** Times count from the moment when the task opened. */
export function ReviewTimeline({ page, readyAtMs }: Props): ReactNode {
  const text = useText(lessonText).review
  const localize = useLocalize()
  const { entries, phase, progress, error } = useReview()
  const [selected, setSelected] = useState('')
  useEffect(() => void startReview().catch(reportFailure), [])
  return (
    <section className="review-timeline" aria-label={text.timeline} aria-busy={phase === 'running'}>
      <h4>{text.timeline}</h4>
      <p className="catalog-note">{phase === 'done' && entries.length === 0 ? text.empty : text.select}</p>
      {phase === 'running' && (
        <div className="review-progress">
          <span>{text.replaying}</span>
          <progress aria-label={text.replaying} value={progress} />
          <Button size="small" onClick={cancelReview}>
            {text.cancel}
          </Button>
        </div>
      )}
      {phase === 'stopped' && (
        <div className="review-progress">
          <span ref={announceText}>
            {text.incomplete} {error}
          </span>
          <Button size="small" onClick={() => void startReview(true).catch(reportFailure)}>
            {text.retry}
          </Button>
        </div>
      )}
      <ol>
        {entries.map((entry, index) => {
          const { kind, label, code } = rowOf(entry, text, localize)
          const Icon = icons[kind]
          const id = JSON.stringify(entry)
          const sinceMs = entry.atMs - readyAtMs
          return (
            <li key={index} className={`is-${kind}`}>
              <button
                type="button"
                aria-current={id === selected ? 'time' : undefined}
                onClick={() => {
                  setSelected(id)
                  showMoment(entry).catch(reportFailure)
                }}
              >
                <time>{`${sinceMs <= -1000 ? '−' : ''}${timeText(Math.abs(sinceMs), 0)}`}</time>
                <Icon aria-hidden="true" />
                <span>
                  {label}
                  {code && <code>{code}</code>}
                </span>
              </button>
              {entry.type === 'fault' && page.fault && (
                <details>
                  <summary>{text.faultScript}</summary>
                  <code className="lesson-output">{page.fault.text.trim()}</code>
                </details>
              )}
            </li>
          )
        })}
      </ol>
    </section>
  )
}

/** A cause plays from its start, and a result is shown paused. */
async function showMoment({ type, atMs }: ReviewEntry): Promise<void> {
  if (type === 'fault' || type === 'command' || type === 'save' || type === 'control') return replay(atMs)
  // The task's view may not have the chart of requests.
  if (type === 'failures' || type === 'recovery') openView(homeView)
  await seek(Math.min(atMs, currentCluster().headMs - 1))
}

function rowOf(entry: ReviewEntry, text: LessonLabels['review'], localize: ReturnType<typeof useLocalize>): Row {
  switch (entry.type) {
    case 'fault':
      return { kind: 'fault', label: text.fault }
    case 'effect':
      return { kind: 'effect', label: text.effects[entry.effect](entry.subject), code: entry.detail }
    case 'command':
      return { kind: entry.isChange ? 'change' : 'look', code: entry.text }
    case 'save':
      return { kind: 'change', label: text.saved, code: entry.path }
    case 'control':
      return { kind: 'change', label: text.control }
    case 'failures':
      return {
        kind: entry.isHarm ? 'harm' : 'effect',
        label: text.failures(targetLabel(entry.target), entry.count),
        code: entry.error,
      }
    case 'recovery':
      return { kind: 'met', label: text.recovery(targetLabel(entry.target)) }
    case 'condition':
      return {
        kind: conditionKinds[entry.change],
        label: `${text.conditions[entry.change]}: “${localize(entry.text)}”`,
      }
    case 'solved':
      return { kind: 'solved', label: text.solved }
  }
}
