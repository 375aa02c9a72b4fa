import type { ReactNode } from 'react'
import { duration } from '#common/wording/results.ts'
import { chartText } from '#src/i18n/explain/views/chart.ts'
import { textOf, useLanguage, useText } from '#src/i18n/text.ts'
import { timeText } from '#src/state/time/time-text.ts'
import { Dialog } from '#src/ui/dialog.tsx'
import type { ActionResult } from '#workers/contract/chart.ts'
import { actionText, lossText } from './annotations.ts'
import { countText } from './units.ts'

type Props = { readonly results: readonly ActionResult[]; readonly onClose: () => void }

export function ResultsDialog({ results, onClose }: Props): ReactNode {
  const [text, language] = [useText(chartText), useLanguage()]
  const cellsOf = (result: ActionResult): readonly (string | number | undefined)[] => {
    const { atMs, tookMs, isOver, requests, failed, failingMs, losses, fewestServing, mostExisting } = result
    const took = duration(tookMs)[language]
    return [
      timeText(atMs, 0),
      isOver ? took : text.soFar(took),
      requests > 0 ? `${countText(failed)} / ${countText(requests)}` : undefined,
      failed > 0 ? duration(failingMs)[language] : undefined,
      fewestServing,
      mostExisting,
      losses.map(({ loss, count }) => `${lossText(loss, textOf)} ${countText(count)}`).join(', ') || undefined,
    ]
  }
  return (
    <Dialog title={text.results} closeLabel={text.closeResults} onClose={onClose} width={860}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: on a phone, the table scrolls. */}
      <section className="chart-results" tabIndex={0} aria-label={text.results}>
        <table>
          <thead>
            <tr>
              {text.resultColumns.map((title) => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {results.map((result) => (
              <tr key={result.atMs}>
                <th scope="row">{result.actions.map((one) => actionText(one, textOf, true)).join(' → ')}</th>
                {cellsOf(result).map((cell, column) => (
                  <td key={text.resultColumns[column + 1]}>{cell ?? '–'}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </Dialog>
  )
}
