// The caption about what the application's users notice: requests that fail now, and data that is lost.
import { lazy, type ReactNode } from 'react'
import { useProblems } from '../actions/bar/use-problems.ts'
import { queryView } from '../bridge/commands.ts'
import { useFrameQuery } from '../bridge/use-frame-query.ts'
import { impactSentence } from '../features/views/traffic/impact-text.ts'
import { problemText } from '../i18n/explain/problems.ts'
import { trafficText } from '../i18n/explain/views/traffic.ts'
import { useText } from '../i18n/text.ts'
import { onRecompute } from '../state/cluster/cluster-store.ts'
import { chartsViewOf } from '../state/views/chart-choices.ts'
import { openView, useShownView } from '../state/views/shown-view.ts'
import { targetLabel } from '../state/views/target-label.ts'
import { Button } from '../ui/button.tsx'
import { LazyBoundary } from '../ui/lazy-boundary.tsx'
import { MarkedText } from './problems/marked-sentence.tsx'
import { showProblems } from './problems/show-problems.ts'
import './problems/problem-list.css'

const ResultCaption = lazy(async () => ({ default: (await import('./result-caption.tsx')).ResultCaption }))

const periodMs = 700
const query = () => queryView({ type: 'diagram', subject: '', chart: { spanMs: 60_000, showsFuture: false } })

/** Shows `children` unless requests fail, data is lost, or the latest action has cost requests. */
export function ImpactCaption({
  isWanted,
  showsResult,
  children,
}: {
  readonly isWanted: boolean
  readonly showsResult: boolean
  readonly children: ReactNode
}): ReactNode {
  const [text, words] = [useText(trafficText), useText(problemText)]
  const { traffic, chart, lastAction, losses = [] } = useFrameQuery(query, periodMs, onRecompute) ?? {}
  const [loss] = losses
  const sentences = [
    traffic?.impact && impactSentence(traffic.impact, targetLabel(traffic.target), text),
    loss && text.dataLost(loss, losses.length - 1),
  ].filter(Boolean)
  const isShown = isWanted && sentences.length > 0
  const hasProblems = useProblems(isShown).length > 0
  const isOnMap = useShownView(({ name }) => /^app(:|$)/.test(name))
  const open = (): void => {
    if (!isOnMap) openView('app')
    if (hasProblems) showProblems()
  }
  const result = chart?.results.at(-1)
  const isOnChart = useShownView(({ name }) => name.startsWith('charts:'))
  // While no request fails, the story's own ending says enough.
  const isNews = result?.isOver && result.failed > 0 && result.atMs + result.tookMs >= (lastAction?.atMs ?? 0)
  if (!isShown && showsResult && chart && isNews && !isOnChart)
    return (
      <LazyBoundary fallback={children}>
        <ResultCaption result={result} view={chartsViewOf(chart)} />
      </LazyBoundary>
    )
  if (!isShown) return children
  return (
    <section className="caption is-outcome" aria-label={words.outcome}>
      <p className="caption-text is-long">
        <MarkedText text={sentences.join(' ')} />
      </p>
      {(hasProblems || !isOnMap) && (
        <Button size="small" onClick={open}>
          {hasProblems ? words.show : words.showMap}
        </Button>
      )}
    </section>
  )
}
