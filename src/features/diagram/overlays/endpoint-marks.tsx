import { diagramText } from '#src/i18n/core/diagram.ts'
import { useText } from '#src/i18n/text.ts'
import { currentCluster, useCluster } from '#src/state/cluster/cluster-store.ts'
import { useSelection } from '#src/state/views/selection.ts'
import { classNames } from '#src/ui/class-names.ts'
import { boxStyle } from '../layout/geometry.ts'
import type { Layout } from '../layout/model.ts'
import { endpointsOf } from '../layout/wires/bands.ts'
import { isOverview } from '../viewport/detail.ts'
import { useViewport } from '../viewport/viewport.ts'
import { RouteLabels } from './route-labels.tsx'
import { serviceColor } from './service-color.ts'
import { useEndpointVersion } from './use-endpoint-version.ts'
import './endpoint-marks.css'

/** An overlay on the cards: a ring around each endpoint of the highlighted Services, and the port mappings. */
export function EndpointMarks({ layout, services }: { readonly layout: Layout; readonly services: string }) {
  const text = useText(diagramText)
  const { uids } = useEndpointVersion(services)
  const cluster = currentCluster()
  const hasWaitingPods = useCluster(({ holds }) => Boolean(holds.get('')?.length))
  const isFar = useViewport(({ zoom }) => isOverview(layout, zoom))

  // Rings around a selected pod's siblings would look like the selection.
  const isOfPod = useSelection(
    ({ pointed, target }) =>
      !cluster.objects.get(pointed)?.service && target?.type === 'object' && cluster.holdOf.has(target.uid),
  )

  // The strip for unscheduled pods is usually free.
  const strip = hasWaitingPods ? undefined : layout.unscheduled
  const shown = uids.flatMap((uid) => {
    const object = cluster.objects.get(uid)
    if (!object?.service) return []
    const style = { ['--service' as string]: `var(--${serviceColor(cluster, layout.grouping, uid)})` }
    return [{ uid, name: `${object.namespace}/${object.name}`, service: object.service, style }]
  })
  return (
    <>
      {!isFar &&
        !isOfPod &&
        shown.flatMap(({ uid, service, style }) =>
          endpointsOf(layout, cluster, service).map((endpoint) => (
            <i
              key={`${uid} ${endpoint.uid}`}
              className={classNames('endpoint-mark', !endpoint.isReady && 'is-unready')}
              style={{
                ...style,
                transform: `translate(${endpoint.box.x - 3}px, ${endpoint.box.y - 3}px)`,
                width: endpoint.box.width + 6,
                height: endpoint.box.height + 6,
              }}
            />
          )),
        )}
      {strip && (
        <div className="band-names" style={boxStyle(strip)}>
          <RouteLabels maxWidth={strip.width} />
          {shown.map(({ uid, name, service, style }) => (
            <p key={uid} style={style}>
              <strong translate="no">{name}</strong>
              <code>{service.targets.join(', ')}</code>
              {service.unready.length > 0 && <span>{text.unready(service.unready.length)}</span>}
              {service.addresses + service.unready.length === 0 && <span>{text.noEndpoints}</span>}
            </p>
          ))}
        </div>
      )}
    </>
  )
}
