import type { ReactNode } from 'react'
import { MarkedSentence } from '#src/explain/problems/marked-sentence.tsx'
import { rehearsalText } from '#src/i18n/explain/views/rehearsal.ts'
import { useText } from '#src/i18n/text.ts'
import { describeImages } from '#src/state/input/describe-images.ts'
import { Button } from '#src/ui/button.tsx'
import { classNames } from '#src/ui/class-names.ts'
import type { RehearsalRun } from '#workers/contract/rehearsal.ts'
import { Status } from '../kit/status.tsx'
import {
  cancelRehearsal,
  noRehearsals,
  returnToOwnRun,
  scenarios,
  startRehearsal,
  useRehearsals,
  useStanding,
  watchRehearsal,
} from './rehearsal-store.ts'
import './rehearsal.css'

type RehearsalPanelProps = { readonly namespace: string | undefined; readonly hasProblems: boolean }

const tones = {
  stuck: 'bad',
  outage: 'bad',
  degraded: 'waiting',
  survived: 'good',
  'not-rehearsed': 'neutral',
} as const
const exclamationMark = 'M8 3v6M8 12.5v.5'
const maxImages = 3

export function RehearsalPanel({ namespace, hasProblems }: RehearsalPanelProps): ReactNode {
  const text = useText(rehearsalText)
  const standing = useStanding()
  const { runs, isRunning, error } = useRehearsals((state) => (state.namespace === namespace ? state : noRehearsals))
  const next = isRunning ? scenarios[runs.length] : undefined
  const isStale = standing === 'stale' && runs.length > 0
  const [label, act] = isRunning
    ? [text.cancel, cancelRehearsal]
    : standing === 'watching'
      ? [text.back, () => void returnToOwnRun()]
      : [runs.length > 0 ? text.again : text.start, () => void startRehearsal(namespace)]
  const progress = next && text.running(text.scenarios[next], runs.length + 1, scenarios.length)
  const notice = error ? text.failed(error) : isStale ? text.stale : standing === 'watching' && text.watching
  return (
    <section className="rehearsal" aria-label={text.title}>
      <header>
        <h3>{text.title}</h3>
        {/* One button throughout, so that it keeps the focus. */}
        <Button size="small" variant={isRunning || hasProblems ? 'normal' : 'primary'} onClick={act}>
          {label}
        </Button>
      </header>
      <p role="status" className={classNames('rehearsal-status', !progress && !notice && 'sr-only')}>
        {progress || notice || (runs.length === scenarios.length && text.finished)}
      </p>
      {progress && <progress aria-label={progress} />}
      {runs.length === 0 && !isRunning && (
        <p className="rehearsal-note">{hasProblems ? text.hasProblems : text.intro}</p>
      )}
      {runs.length > 0 && (
        <>
          <ul className={classNames(isStale && 'is-stale')}>
            {runs.map((run) => (
              <Result key={run.result.scenario} run={run} canWatch={!isStale} />
            ))}
          </ul>
          <Assumptions images={runs[0]?.result.standIns ?? []} />
          <p className="rehearsal-note">{text.simulation}</p>
        </>
      )}
    </section>
  )
}

function Result({ run, canWatch }: { readonly run: RehearsalRun; readonly canWatch: boolean }): ReactNode {
  const text = useText(rehearsalText)
  const name = text.scenarios[run.result.scenario]
  const { outcome } = run.result
  return (
    <li>
      <div className="rehearsal-result">
        <strong>{name}</strong>
        <Status tone={tones[outcome]} {...(outcome === 'degraded' && { sign: exclamationMark })}>
          {text.outcomes[outcome]}
        </Status>
        {canWatch && outcome !== 'not-rehearsed' && (
          <Button size="small" aria-label={text.watchLabel(name)} onClick={() => void watchRehearsal(run)}>
            {text.watch}
          </Button>
        )}
      </div>
      <p>
        <MarkedSentence sentence={run.result.message} />
      </p>
    </li>
  )
}

function Assumptions({ images }: { readonly images: readonly string[] }): ReactNode {
  const text = useText(rehearsalText)
  if (images.length === 0) return null
  const names = images.slice(0, maxImages).map((image) => image.replace(/@.*/, '').replace(/.*\//, ''))
  return (
    <>
      <p className="rehearsal-note">
        {text.assumed(names.join(', ') + (images.length > maxImages ? text.more(images.length - maxImages) : ''))}
      </p>
      <Button size="small" onClick={() => void describeImages(images)}>
        {text.describe}
      </Button>
    </>
  )
}
