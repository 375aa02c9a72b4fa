import type { ReactNode } from 'react'
import { duration } from '#common/wording/results.ts'
import { type ExperimentText, experimentText } from '#src/i18n/panels/experiment.ts'
import { useLanguage, useText } from '#src/i18n/text.ts'
import type { Episode, TrialOutcome } from '#workers/contract/experiment.ts'
import { countText, latencyText } from '../chart/units.ts'
import { type Measure, type Range, rangesOf, verdictOf } from './compare-values.ts'
import { type Row, seedCount } from './trial-rows.ts'

type Props = {
  readonly episode: Episode
  readonly field: string
  readonly rows: readonly Row[]
  readonly labels: readonly string[]
  readonly selected: number
  readonly onSelect: (index: number) => void
}

export function ExperimentTable({ episode, field, rows, labels, selected, onSelect }: Props): ReactNode {
  const [text, language] = [useText(experimentText), useLanguage()]
  const isLoad = episode.topic === 'load'
  const wanted: readonly Measure[] = isLoad
    ? ['failed', 'p95Ms', 'mostExisting', 'podMinutes']
    : ['failed', 'seconds', 'fewestServing', 'mostExisting']
  const columns = wanted.filter((measure) => episode.result.requests > 0 || /seconds|mostExisting/.test(measure))
  const ranges = columns.map((measure) => rangesOf(rows, measure))
  const rangeText = (range: Range, measure: Measure): string => {
    const format = (value: number): string =>
      measure === 'seconds'
        ? duration(1000 * value)[language]
        : measure === 'p95Ms'
          ? latencyText(value)
          : countText(value)
    return [...new Set(range.map(format))].join(' – ')
  }
  const verdicts = (['failed', isLoad ? 'podMinutes' : 'seconds'] as const).flatMap((measure) => {
    const verdict = verdictOf(rows, measure)
    if (!verdict) return []
    const [lower = '', higher = ''] = [verdict.lower, verdict.higher].map((one) =>
      one.map((at) => labels[at]).join(', '),
    )
    return text.verdict(text.measures[measure], lower, higher)
  })
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: on a phone, the table scrolls. */}
      <section className="chart-results experiment-table" tabIndex={0} aria-label={text.results}>
        <table>
          <thead>
            <tr>
              {[field, ...columns.map((measure) => text.measures[measure])].map((title) => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ trials }, index) => {
              const stopped = trials.flatMap((one) => (one && one.outcome.type !== 'done' ? one.outcome : []))
              const count = trials.filter(Boolean).length
              const note = stopped[0] ? stopText(stopped[0], text) : count === 0 && '…'
              return (
                <tr key={labels[index]} className={index === selected ? 'is-selected' : undefined}>
                  <th scope="row">
                    <label>
                      <input type="radio" name="value" checked={index === selected} onChange={() => onSelect(index)} />
                      {labels[index]} {index === 0 && <small>{text.yours}</small>}
                    </label>
                  </th>
                  {note ? (
                    <td colSpan={columns.length}>
                      {note} {stopped.length < count && text.inRuns(stopped.length, count)}
                    </td>
                  ) : (
                    columns.map((measure, column) => {
                      const range = ranges[column]?.[index]
                      return (
                        <td key={measure} className={count < seedCount ? 'is-partial' : undefined}>
                          {range ? rangeText(range, measure) : '–'}
                        </td>
                      )
                    })
                  )}
                </tr>
              )
            })}
          </tbody>
        </table>
      </section>
      <p role="status" className="experiment-verdict">
        {verdicts.join(' ')}
      </p>
    </>
  )
}

function stopText(outcome: Exclude<TrialOutcome, { type: 'done' }>, text: ExperimentText): string {
  if (outcome.type === 'failed') return text.failed(outcome.input, outcome.message)
  return outcome.type === 'blocked' ? text.blocked(outcome.input) : text[outcome.type]
}
