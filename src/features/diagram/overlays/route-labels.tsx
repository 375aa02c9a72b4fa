import { useCluster } from '#src/state/cluster/cluster-store.ts'
import { routesOf } from '#src/state/cluster/gateways.ts'
import { useSelection } from '#src/state/views/selection.ts'

const maxLabels = 3

/** The rules of the Gateway or HTTPRoute that is pointed at, or else selected. */
export function RouteLabels({ maxWidth }: { readonly maxWidth: number }) {
  const uid = useSelection(({ pointed, target }) => pointed || (target?.type === 'object' ? target.uid : ''))
  const json = useCluster((cluster) => {
    const labels = routesOf(cluster, uid).flatMap(({ route }) =>
      (route?.state === 'accepted' ? route.rules : []).map(({ matches, filters, backends }) => {
        const shares = backends.map(
          ({ service, percent }) => `${service.replace(/.*\//, '')}${backends.length > 1 ? ` ${percent}%` : ''}`,
        )
        return `${route?.hostnames[0] ?? ''} ${matches[0] ?? '/'} → ${(shares.length > 0 ? shares : filters).join(', ')}`
      }),
    )
    return JSON.stringify([...new Set(labels)])
  })
  const labels = JSON.parse(json) as string[]
  const shown =
    labels.length > maxLabels ? [...labels.slice(0, maxLabels - 1), `+${labels.length - maxLabels + 1}`] : labels
  return shown.map((label) => (
    <p key={label} style={{ ['--service' as string]: 'var(--accent)', maxWidth }}>
      <code>{label}</code>
    </p>
  ))
}
