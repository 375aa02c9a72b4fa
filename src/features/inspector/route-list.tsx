import type { RouteRuleView } from '../../../workers/contract/gateway.ts'
import type { ObjectView } from '../../../workers/contract/views.ts'
import { useLateText } from '../../i18n/late-text.ts'
import { useCluster, useObject } from '../../state/cluster-store.ts'
import { gatewaysPlural, routesOf, uidOf } from '../../state/gateways.ts'
import { inspectTarget } from '../../state/selection.ts'
import { Badge } from '../../ui/badge.tsx'
import { Facts, Section } from './sections.tsx'
import './route-list.css'

/** The listeners and routes of a Gateway, or the rules of one HTTPRoute. */
export function RouteList({ object }: { readonly object: ObjectView }) {
  const text = useLateText('gateway')
  const uids = useCluster((cluster) =>
    routesOf(cluster, object.uid)
      .map(({ uid }) => uid)
      .join(' '),
  )
  const { gateway, route } = object
  if (!text) return null
  return (
    <Section title={text.routing}>
      {gateway && !gateway.isProgrammed && <p className="inspector-reason">{text.notProgrammed(gateway.className)}</p>}
      <Facts
        facts={[
          [text.gatewayClass, gateway?.className],
          [text.listeners, gateway?.listeners.join(', ')],
          [text.gateways, route?.gateways.map((key) => <Link key={key} plural={gatewaysPlural} objectKey={key} />)],
        ]}
      />
      {uids === '' ? (
        <p className="inspector-quiet">{text.noRoutes}</p>
      ) : (
        uids.split(' ').map((uid) => <Route key={uid} uid={uid} />)
      )}
      {uids !== '' && <p className="inspector-quiet">{text.precedence}</p>}
    </Section>
  )
}

const tones = { accepted: 'success', pending: 'warning', rejected: 'danger' } as const

function Route({ uid }: { readonly uid: string }) {
  const text = useLateText('gateway')
  const object = useObject(uid)
  if (!text || !object?.route) return null
  const { hostnames, rules, state, problems } = object.route
  return (
    <div className="route">
      <p className="route-head">
        <button type="button" className="reference" onClick={() => inspectTarget({ type: 'object', uid })}>
          {object.name}
        </button>
        <code>{hostnames.join(', ') || text.anyHost}</code>
        <Badge tone={tones[state]}>{text.states[state]}</Badge>
      </p>
      {(state === 'pending' ? [text.pending] : [...new Set(problems)]).map((problem) => (
        <p key={problem} className="inspector-reason">
          {problem}
        </p>
      ))}
      <ul>
        {rules.map((rule, index) => (
          <Rule key={index} rule={rule} />
        ))}
      </ul>
    </div>
  )
}

function Rule({ rule: { matches, filters, backends } }: { readonly rule: RouteRuleView }) {
  return (
    <li>
      <code>{matches.join(' | ') || '/'}</code>
      <span aria-hidden="true">→</span>
      {filters.length > 0 && <span className="inspector-quiet">{filters.join(', ')}</span>}
      {backends.map(({ service, percent }, index) => (
        <span key={index}>
          <Link plural="services" objectKey={service} />
          {backends.length > 1 && ` ${percent}%`}
        </span>
      ))}
    </li>
  )
}

/** Struck through if there is no such object. */
function Link({ plural, objectKey }: { readonly plural: string; readonly objectKey: string }) {
  const uid = useCluster((cluster) => uidOf(cluster, plural, objectKey))
  const name = objectKey.slice(objectKey.indexOf('/') + 1)
  if (uid === '') return <s>{objectKey}</s>
  return (
    <button type="button" className="reference" onClick={() => inspectTarget({ type: 'object', uid })}>
      {name}
    </button>
  )
}
