import { useLazyText } from '#src/i18n/lazy-text.ts'
import { useText } from '#src/i18n/text.ts'
import { useCluster, useObject } from '#src/state/cluster/cluster-store.ts'
import { gatewaysPlural, routesOf } from '#src/state/cluster/gateways.ts'
import { useSelection } from '#src/state/views/selection.ts'
import { classNames } from '#src/ui/class-names.ts'
import { boxStyle } from '../../layout/geometry.ts'
import type { Layout } from '../../layout/model.ts'
import { type ObjectPanel, type ObjectRow, serviceRows } from '../../layout/objects/service-rows.ts'
import { isSystemObject, serviceColor } from '../../layout/pods/groups.ts'
import { matches } from '../../layout/pods/search.ts'
import { useFocusedObjects } from '../../viewport/focused-objects.ts'
import { useCard } from '../card-frame.tsx'
import { useSelectable } from '../use-selectable.ts'
import { PanelFrame } from './panel-frame.tsx'
import { useRows } from './use-rows.ts'

export function ServiceList({ card }: { readonly card: NonNullable<Layout['objects']> }) {
  const text = useText('diagram')
  const focus = useFocusedObjects()
  const panel = useRows((cluster) => serviceRows(card, cluster, focus))
  const gateways = useCluster((cluster) => (cluster.byPlural.get(gatewaysPlural) ?? []).join())
  return (
    <>
      {gateways === '' ? (
        <PanelFrame title={text.services} panel={panel} countLabel={panel.rows.length > 0 ? text.endpoints : ''} />
      ) : (
        <GatewayPanelFrame panel={panel} />
      )}
      {panel.rows.map((row) =>
        gateways.includes(row.uid) ? <GatewayChip key={row.uid} {...row} /> : <ServiceChip key={row.uid} {...row} />,
      )}
    </>
  )
}

function GatewayPanelFrame({ panel }: { readonly panel: ObjectPanel<ObjectRow> }) {
  return <PanelFrame title={useLazyText('gateway')?.gatewaysAndServices ?? ''} panel={panel} />
}

function GatewayChip({ uid, box }: ObjectRow) {
  const text = useLazyText('gateway')
  const object = useObject(uid)
  const selectable = useSelectable({ type: 'object', uid })
  const isDimmed = useSelection(({ search }) => search !== '' && object !== undefined && !matches(object, search))
  const accepted = useCluster(
    (cluster) => routesOf(cluster, uid).filter(({ route }) => route?.state === 'accepted').length,
  )
  if (!object?.gateway) return null
  const { listeners, isProgrammed } = object.gateway
  return (
    <button
      type="button"
      {...selectable}
      className={classNames(
        'card-item service-chip is-gateway',
        !isProgrammed && 'is-pending',
        isDimmed && 'is-dimmed',
        box.height > 20 && 'is-wrapped',
      )}
      style={boxStyle(box)}
      aria-label={text?.chip(object.name, listeners, isProgrammed)}
    >
      <i />
      <strong className="card-label">{object.name}</strong>
      <span className={classNames('card-note', !isProgrammed && 'is-unmet')}>{isProgrammed ? accepted : '!'}</span>
    </button>
  )
}

function ServiceChip({ uid, box }: ObjectRow) {
  const text = useText('diagram')
  const { layout } = useCard()
  const object = useObject(uid)
  const selectable = useSelectable({ type: 'object', uid })
  const isDimmed = useSelection(({ search }) => search !== '' && object !== undefined && !matches(object, search))
  const color = useCluster((cluster) => serviceColor(cluster, layout.grouping, object?.service))
  if (!object?.service) return null
  const { type, addresses, unready, targets } = object.service
  const isMuted = !layout.showsSystem && isSystemObject(object)
  return (
    <button
      type="button"
      {...selectable}
      className={classNames(
        'card-item service-chip',
        isMuted && 'is-muted',
        isDimmed && 'is-dimmed',
        box.height > 20 && 'is-wrapped',
      )}
      style={boxStyle(box)}
      aria-label={text.service(object.name, type, addresses, unready.length, targets)}
    >
      <i style={{ background: `var(--${isMuted ? 'owner-system' : color})` }} />
      <strong className="card-label">{object.name}</strong>
      <span className={classNames('card-note', unready.length > 0 && 'is-unmet')}>
        {unready.length > 0 ? `${addresses}/${addresses + unready.length}` : addresses}
      </span>
    </button>
  )
}
