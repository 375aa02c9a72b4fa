import type { ReactNode } from 'react'
import { kitText } from '#src/i18n/bundled/views/kit.ts'
import { useText } from '#src/i18n/text.ts'
import { useCluster } from '#src/state/cluster/cluster-store.ts'
import { useLesson } from '#src/state/lessons/lesson.ts'
import type { ShownObject } from '#workers/contract/lesson.ts'
import type { ObjectView } from '#workers/contract/views.ts'
import { podTones, shortName } from '../kit/pod-tile.tsx'
import { Status } from '../kit/status.tsx'
import { useTarget } from '../kit/use-target.ts'
import { type StripItem, stripItems } from './strip-items.ts'
import '../kit/kit.css'
import './object-strip.css'

const maxItems = 6

/** The objects that a lesson's step names and its view does not draw. */
export function ObjectStrip(): ReactNode {
  const listed = useLesson(({ objects }) => objects)
  return listed && <ObjectList listed={listed} />
}

function ObjectList({ listed }: { readonly listed: readonly ShownObject[] }) {
  const text = useText(kitText)
  const items = stripItems(listed, useCluster((cluster) => cluster).objects)
  if (items.length === 0) return null
  return (
    <ul className="object-strip" aria-label={text.stepObjects}>
      {items.slice(0, maxItems).map((item) => (
        <ObjectItem key={item.object.uid} {...item} />
      ))}
      {items.length > maxItems && <li className="view-note">{text.more(items.length - maxItems)}</li>}
    </ul>
  )
}

function ObjectItem({ object, name, labels, pods, freeCpuMillis }: StripItem) {
  const text = useText(kitText)
  const { uid, kind, pod, node } = object
  const note = pods ? pods.join(', ') || text.noAppPods : pod?.ip
  return (
    <li>
      <button type="button" {...useTarget({ type: 'object', uid })}>
        <span>
          <span className={node ? 'view-kind is-optional' : 'view-kind'}>{text.kind(kind)} </span>
          <strong>{pod ? shortName(name) : name}</strong>
        </span>{' '}
        <ObjectStatus object={object} />{' '}
        {labels?.map((label) => <code key={label}>{label} </code>) ??
          (note && <span className="view-note">{note}</span>)}
        {freeCpuMillis !== undefined && <code>{text.freeCpu(freeCpuMillis / 1000)}</code>}
      </button>
    </li>
  )
}

/** In kubectl's words. A healthy pod or node has none. */
function ObjectStatus({ object: { pod, node, replicas } }: { readonly object: ObjectView }) {
  if (pod) return pod.look !== 'ready' && <Status tone={podTones[pod.look]}>{pod.status}</Status>
  if (node && node.ready !== 'True') return <Status tone="bad">NotReady</Status>
  if (node?.unschedulable) return <Status tone="waiting">SchedulingDisabled</Status>
  if (!replicas) return null
  return (
    <Status
      tone={replicas.ready < replicas.desired ? 'waiting' : 'good'}
    >{`${replicas.ready}/${replicas.desired}`}</Status>
  )
}
