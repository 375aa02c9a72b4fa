import { diagramText } from '#src/i18n/core/diagram.ts'
import { useText } from '#src/i18n/text.ts'
import { useCluster } from '#src/state/cluster/cluster-store.ts'
import { classNames } from '#src/ui/class-names.ts'
import { type Rect, right } from '../../layout/geometry.ts'
import { deckOf } from '../../layout/pods/deck.ts'
import { useCard } from '../card-frame.tsx'
import { PodArea } from '../pods/pod-area.tsx'
import './objects.css'

/** The pods that have no node yet. */
export function UnscheduledCard({ podArea }: { readonly podArea: Rect }) {
  const text = useText(diagramText)
  const { layout } = useCard()
  const width = useCluster((cluster) =>
    deckOf(layout, cluster, '', podArea).boxes.reduce((most, box) => Math.max(most, right(box)), 0),
  )
  if (width === 0) return null
  return (
    <>
      <div
        className={classNames(
          'object-panel is-unscheduled',
          (layout.unscheduled?.y ?? 0) >= layout.coastY && 'is-pier',
        )}
        style={{ width: Math.max(118, podArea.x + width + 4), alignItems: podArea.x > podArea.y ? 'center' : 'start' }}
      >
        <strong className="card-label">{text.unscheduled}</strong>
      </div>

      <PodArea machine="" box={podArea} isGhost={false} />
    </>
  )
}
