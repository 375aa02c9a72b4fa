import { Waypoints } from 'lucide-react'
import { useText } from '../../../../i18n/text.ts'
import { useCluster, useObject, useObjectsOf } from '../../../../state/cluster-store.ts'
import { inspectTarget, targetKey, useSelection } from '../../../../state/selection.ts'
import { useWorkspace } from '../../../../state/workspace.ts'
import { classNames } from '../../../../ui/class-names.ts'
import { serviceColour } from '../../layout/groups.ts'
import { type Layout, move } from '../../layout/layout.ts'
import { serviceBox, servicesShown } from '../../layout/scene.ts'
import { matches } from '../../layout/search.ts'
import '../control-plane-card.css'

/** The Services of the cluster; a band ties the one that is looked at to the pods behind it. */
export function ServicesQuay({ layout }: { readonly layout: Layout }) {
  const text = useText('diagram')
  const uids = useObjectsOf('services')
  return (
    <div className="quay">
      <p className="quay-name" style={{ left: 12, top: 6 }}>
        <Waypoints aria-hidden="true" />
        {text.services}
        {uids.length > servicesShown && <small>{text.moreServices(uids.length - servicesShown)}</small>}
      </p>
      {uids.slice(0, servicesShown).map((uid, index) => (
        <ServiceChip key={uid} uid={uid} layout={layout} index={index} count={uids.length} />
      ))}
    </div>
  )
}

function ServiceChip({
  uid,
  layout,
  index,
  count,
}: {
  readonly uid: string
  readonly layout: Layout
  readonly index: number
  readonly count: number
}) {
  const text = useText('diagram')
  const object = useObject(uid)
  const key = targetKey({ type: 'object', uid })
  const isSelected = useSelection((selection) => targetKey(selection.target) === key)
  const isDimmed = useSelection(
    (selection) => selection.search !== '' && object !== undefined && !matches(object, selection.search),
  )
  const grouping = useWorkspace((workspace) => workspace.grouping)
  const colour = useCluster((cluster) => serviceColour(cluster, grouping, object?.service))
  if (!object?.service) return null
  const { service } = object
  const box = move(serviceBox(layout, index, count), { x: -layout.services.x, y: -layout.services.y })
  return (
    <button
      type="button"
      id={key}
      tabIndex={-1}
      className={classNames('service-chip', isSelected && 'is-selected', isDimmed && 'is-dimmed')}
      style={{
        left: box.x,
        top: box.y,
        width: box.width,
        height: box.height,
        ['--service' as string]: `var(--${colour})`,
      }}
      aria-label={text.service(object.name, service.type, service.addresses, service.unready.length, service.targets)}
      onClick={() => inspectTarget({ type: 'object', uid })}
    >
      <strong>{object.name}</strong>
      <span className={service.unready.length > 0 ? 'is-partly' : undefined}>
        {service.unready.length > 0
          ? `${service.addresses}/${service.addresses + service.unready.length}`
          : service.addresses}
      </span>
    </button>
  )
}
