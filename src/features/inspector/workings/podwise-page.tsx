import type { PodwiseRollout } from '../../../../workers/contract/workings.ts'
import { useCluster } from '../../../state/cluster-store.ts'
import { NextStep } from './next-step.tsx'
import { PodLine } from './pod-line.tsx'
import type { WorkingsText } from './workings-text.ts'

type Props = { readonly rollout: PodwiseRollout; readonly text: WorkingsText }
type Place = PodwiseRollout['places'][number]

const mostPlaces = 100

/** The rollout of a StatefulSet or a DaemonSet: ordinal by ordinal, or node by node. */
export function PodwisePage({ rollout, text }: Props) {
  const { kind, strategy, maxUnavailable, maxSurge, partition, places, next } = rollout
  const isHeld = next.type === 'done' && places.some((place) => place.isHeld && place.pods.some(({ isNew }) => !isNew))
  return (
    <div className="workings">
      <p>
        {kind === 'DaemonSet' ? text.daemons : rollout.isOrdered ? text.ordered : text.atOnce}
        {strategy === 'RollingUpdate' && ` ${text.mayMiss(maxUnavailable.pods)}`}
        {strategy === 'RollingUpdate' &&
          maxSurge !== undefined &&
          maxSurge.pods > 0 &&
          `, ${text.mayDouble(maxSurge.pods)}`}
        {strategy === 'RollingUpdate' && '.'}
      </p>
      {partition > 0 && <p className="workings-note">{text.partition(partition)}</p>}
      <table className="workings-table">
        <thead>
          <tr>
            <th scope="col">{kind === 'DaemonSet' ? text.node : text.pod}</th>
            <th scope="col">{text.template}</th>
            <th scope="col">{text.state}</th>
          </tr>
        </thead>
        <tbody>
          {places.slice(0, mostPlaces).map((place) => (
            <PlaceRow key={place.name} place={place} text={text} />
          ))}
        </tbody>
      </table>
      {places.length > mostPlaces && <p className="workings-note">{text.more(places.length - mostPlaces)}</p>}
      <NextStep step={next} text={text} {...(isHeld ? { why: text.doneHeld } : {})} />
    </div>
  )
}

function PlaceRow({ place, text }: { readonly place: Place; readonly text: WorkingsText }) {
  const [pod] = place.pods
  return (
    <tr>
      <th scope="row">
        {pod ? (
          <PodLine uid={pod.uid} name={place.name}>
            {null}
          </PodLine>
        ) : (
          place.name
        )}
      </th>
      <td>
        {place.pods.map(({ uid, isNew }) => (
          <span key={uid} className="place-template">
            <i className={isNew ? 'pod-swatch is-new' : 'pod-swatch is-old'} aria-hidden="true" />
            {isNew ? text.isNew : text.isOld}
            {!isNew && place.isHeld && ` · ${text.held}`}
          </span>
        ))}
      </td>
      <td>{pod ? place.pods.map(({ uid }) => <Status key={uid} uid={uid} />) : text.missing}</td>
    </tr>
  )
}

function Status({ uid }: { readonly uid: string }) {
  return <span className="place-template">{useCluster((cluster) => cluster.objects.get(uid)?.pod?.status ?? '')}</span>
}
