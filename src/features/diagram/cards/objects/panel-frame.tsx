import { useText } from '#src/i18n/text.ts'
import { showPanel } from '#src/state/workspace.ts'
import { boxStyle } from '../../layout/geometry.ts'
import type { ObjectPanel } from '../../layout/objects/service-rows.ts'
import './objects.css'

type Props = {
  readonly title: string
  readonly panel: ObjectPanel<unknown>
  /** The heading of the numbers at the end of the rows. */
  readonly countLabel?: string
}

/** The title and background of a list of objects, with a link to those that do not fit. */
export function PanelFrame({ title, panel, countLabel = '' }: Props) {
  const text = useText('diagram')
  return (
    <div className="object-panel" style={boxStyle(panel.box)}>
      <strong className="card-label">{title}</strong>
      {countLabel !== '' && panel.hiddenCount === 0 && <span className="card-note">{countLabel}</span>}
      {panel.hiddenCount > 0 && (
        <button type="button" tabIndex={-1} className="card-label" onClick={() => showPanel('right', 'objects')}>
          {text.more(panel.hiddenCount)}
        </button>
      )}
    </div>
  )
}
