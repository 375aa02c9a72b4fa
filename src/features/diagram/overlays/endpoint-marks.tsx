import { useText } from '../../../i18n/text.ts'
import { currentCluster } from '../../../state/cluster-store.ts'
import { classNames } from '../../../ui/class-names.ts'
import { tiesOf } from '../layout/bands.ts'
import { serviceColour } from '../layout/groups.ts'
import type { Layout } from '../layout/layout.ts'
import { useTies } from './use-endpoint-version.ts'
import './endpoint-marks.css'

/** Over the cards: a ring around each endpoint of the Services that are looked at, and which port leads where. */
export function EndpointMarks({ layout, services }: { readonly layout: Layout; readonly services: string }) {
  const text = useText('diagram')
  const { uids } = useTies(services)
  const cluster = currentCluster()
  const { x, y, width, height } = layout.services
  const shown = uids.flatMap((uid) => {
    const object = cluster.objects.get(uid)
    if (!object?.service) return []
    const style = { ['--service' as string]: `var(--${serviceColour(cluster, layout.grouping, object.service)})` }
    return [{ uid, name: `${object.namespace}/${object.name}`, service: object.service, style }]
  })
  return (
    <>
      {shown.flatMap(({ uid, service, style }) =>
        tiesOf(layout, cluster, service).map((tie) => (
          <i
            key={`${uid} ${tie.uid}`}
            className={classNames('endpoint-mark', !tie.isReady && 'is-unready')}
            style={{
              ...style,
              transform: `translate(${tie.box.x - 3}px, ${tie.box.y - 3}px)`,
              width: tie.box.width + 6,
              height: tie.box.height + 6,
            }}
          />
        )),
      )}
      <div className="band-names" style={{ transform: `translate(${x + width / 2}px, ${y + height + 3}px)` }}>
        {shown.map(({ uid, name, service, style }) => (
          <p key={uid} style={style}>
            <strong>{name}</strong>
            <code>{service.targets.join(', ')}</code>
            {service.unready.length > 0 && <span>{text.unready(service.unready.length)}</span>}
            {service.addresses + service.unready.length === 0 && <span>{text.noEndpoints}</span>}
          </p>
        ))}
      </div>
    </>
  )
}
