import { useText } from '../../../i18n/text.ts'
import type { Zone } from '../layout/zones.ts'
import './zone-card.css'

/** A stretch of water with the ships of one zone, and its name above them. */
export function ZoneCard({ zone }: { readonly zone: Zone }) {
  const text = useText('diagram')
  return (
    <div className="zone" style={{ ['--name-height' as string]: `${zone.nameHeight}px` }}>
      <p>
        <strong>{zone.name || text.grouping.noZone}</strong>
        <span>{text.grouping.machines(zone.count)}</span>
      </p>
    </div>
  )
}
