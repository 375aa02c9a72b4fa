import { Check, X } from 'lucide-react'
import type { ReactNode } from 'react'
import { Pennant } from '#common/drawing/kit/machine-shape.tsx'
import { diagramText } from '#src/i18n/core/diagram.ts'
import { shipsText } from '#src/i18n/explain/ships.ts'
import { useText } from '#src/i18n/text.ts'
import { classNames } from '#src/ui/class-names.ts'
import type { NodeVerdicts } from '#workers/contract/pod-reason.ts'
import { Drawing } from '../../cards/drawing.tsx'
import { center, rect } from '../../layout/geometry.ts'
import type { Layout } from '../../layout/model.ts'
import { textWidth } from '../../layout/text-width.ts'
import { zoomStep } from '../../viewport/detail.ts'
import { useViewport } from '../../viewport/viewport.ts'
import { verdictMarks } from './verdict-marks.ts'
import './verdict-overlay.css'

type Props = { readonly layout: Layout; readonly podName: string; readonly verdicts: NodeVerdicts }

/** Each node's score for a pod, or its reason to reject it. Render it inside `OverlayScale`. */
export function VerdictOverlay({ layout, podName, verdicts }: Props): ReactNode {
  const text = useText(shipsText)
  const { reasons } = useText(diagramText)
  const step = useViewport(({ zoom }) => zoomStep(layout, zoom))
  const { marks, counts } = verdictMarks(layout, verdicts, step)
  const { workerBounds } = layout
  return (
    <ul className="verdicts" aria-label={text.scheduling(podName)}>
      {marks.map(({ machine, rejection, score, x, y }) => {
        const isChosen = machine === verdicts.chosen
        const result = rejection ? reasons[rejection] : score === undefined ? text.fits : text.score(score)
        const flag = rect(
          0,
          0,
          (textWidth(result, 11.5) + (rejection || isChosen ? 30 : 16)) / Math.min(1, step),
          18 / Math.min(1, step),
        )
        return (
          <li
            key={machine}
            className={classNames('verdict', rejection && 'is-rejected', isChosen && 'is-chosen')}
            style={{ left: x, top: y, height: flag.height }}
            aria-label={`${machine}: ${result}${isChosen ? `, ${text.chosen}` : ''}`}
          >
            <Drawing size={flag}>
              <Pennant box={flag} verdict={rejection ? 'rejected' : isChosen ? 'chosen' : 'fits'} />
            </Drawing>
            <span className="verdict-words">
              {rejection ? <X aria-hidden="true" /> : isChosen && <Check aria-hidden="true" />}
              {result}
            </span>
          </li>
        )
      })}
      {counts.length > 0 && (
        <li
          className="verdict is-summary"
          style={{ left: center(workerBounds).x, top: workerBounds.y, maxWidth: workerBounds.width }}
        >
          {counts.map(([rejection, count]) => (
            <span key={rejection ?? ''} className={rejection && 'is-rejected'}>
              {rejection ? reasons[rejection] : text.fits}: {text.nodes(count)}
            </span>
          ))}
        </li>
      )}
    </ul>
  )
}
