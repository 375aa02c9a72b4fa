import type { ReactNode } from 'react'
import { kitText } from '#src/i18n/bundled/views/kit.ts'
import { useText } from '#src/i18n/text.ts'
import { useCluster } from '#src/state/cluster/cluster-store.ts'
import { useSpotlight } from '#src/state/narration/spotlight.ts'
import type { ViewResult, ViewType } from '#workers/contract/view-models/view-result.ts'
import type { ObjectView } from '#workers/contract/views.ts'
import { Card } from '../kit/card.tsx'
import { podTones, shortName } from '../kit/pod-tile.tsx'
import { Status } from '../kit/status.tsx'
import { drawableKeys } from './drawable-keys.ts'
import { maxSubjectCards, type UndrawnSubject, undrawnSubjects } from './undrawn-subjects.ts'
import './subject-cards.css'

/** A card for each of the author's subjects that the view has no place for. */
export function SubjectCards({ type, result }: { readonly type: ViewType; readonly result: ViewResult }): ReactNode {
  const text = useText(kitText)
  const subjects = useSpotlight(({ authored }) => authored)
  const cluster = useCluster((current) => subjects.length > 0 && current)
  const cards = cluster
    ? undrawnSubjects(subjects, drawableKeys(type, result), cluster.objects, result.content?.routes)
    : []
  if (cards.length === 0) return null
  return (
    <ul className="view-subjects" aria-label={text.stepObjects}>
      {cards.slice(0, maxSubjectCards).map((card) => (
        <SubjectCard key={card.object.uid} {...card} />
      ))}
      {cards.length > maxSubjectCards && <li className="view-note">{text.more(cards.length - maxSubjectCards)}</li>}
    </ul>
  )
}

function SubjectCard({ object, name, tags, pods, freeCpuMillis, routes }: UndrawnSubject) {
  const text = useText(kitText)
  const { uid, kind, pod, node, fact, replicas } = object
  const note = pods ? pods.join(', ') || text.noAppPods : pod ? pod.ip : !replicas && fact
  return (
    <li className={node && 'is-node'}>
      <Card anchor={uid} kind={text.kind(kind)} name={pod ? shortName(name) : name} target={{ type: 'object', uid }}>
        {' '}
        <ObjectStatus object={object} />{' '}
        {[...tags, ...(routes ?? [])].map((tag) => (
          <code key={tag}>{tag} </code>
        ))}
        {routes?.length === 0 && <span className="view-note">{text.noRoutes} </span>}
        {tags.length === 0 && !routes && note && <span className="view-note">{note} </span>}
        {freeCpuMillis !== undefined && <code>{text.freeCpu(freeCpuMillis / 1000)}</code>}
      </Card>
    </li>
  )
}

/** In kubectl's words. A healthy pod or node has none. */
function ObjectStatus({ object: { kind, goneAtMs, pod, node, replicas } }: { readonly object: ObjectView }) {
  if (pod) return pod.look !== 'ready' && <Status tone={podTones[pod.look]}>{pod.status}</Status>
  if (node && node.ready !== 'True') return <Status tone="bad">NotReady</Status>
  if (node?.unschedulable) return <Status tone="waiting">SchedulingDisabled</Status>
  if (kind === 'Namespace' && goneAtMs !== undefined) return <Status tone="waiting">Terminating</Status>
  if (!replicas) return null
  return (
    <Status
      tone={replicas.ready < replicas.desired ? 'waiting' : 'good'}
    >{`${replicas.ready}/${replicas.desired}`}</Status>
  )
}
