import type { Inspection } from '#workers/contract/inspection.ts'
import type { ObjectView } from '#workers/contract/views.ts'
import { Explanation } from '../../explain/explanation.tsx'
import { inspectorText } from '../../i18n/panels/inspector.ts'
import { useText } from '../../i18n/text.ts'
import { useCluster, useObject } from '../../state/cluster/cluster-store.ts'
import { useCan } from '../../state/mode/use-can.ts'
import { timeText } from '../../state/time/time-text.ts'
import { inspectTarget } from '../../state/views/selection.ts'
import { Badge, type Tone } from '../../ui/badge.tsx'
import { ObjectTrouble } from './object-trouble.tsx'
import { Code, Facts, Head, type Page, Pages, Records, Section } from './sections.tsx'
import { StandInSection } from './stand-in-section.tsx'
import { useInternalsPage } from './use-internals-page.tsx'

type OfObject = Extract<Inspection, { type: 'object' }>

export function ObjectInspection({ uid, inspection }: { readonly uid: string; readonly inspection: OfObject }) {
  const text = useText(inspectorText)
  const object = useObject(uid)
  const seesClues = useCan('seeClues')
  const self = inspection.owners[0]
  const kind = object?.kind ?? self?.kind ?? ''
  const pages: Page[] = [
    {
      name: 'summary',
      label: text.summary,
      content: () =>
        seesClues ? (
          <Summary object={object} inspection={inspection} />
        ) : (
          <>
            <p className="inspector-quiet">{text.withheld}</p>
            <Explanation target={{ type: 'object', uid }} />
          </>
        ),
    },
    ...useInternalsPage(uid),
    { name: 'yaml', label: text.yaml, content: () => <Code code={inspection.yaml} /> },
    { name: 'events', label: text.events, content: () => <Events inspection={inspection} /> },
    { name: 'trace', label: text.trace, content: () => <Records lines={inspection.history} /> },
  ]
  return (
    <>
      <Head
        kind={object?.namespace ? `${kind} · ${object.namespace}` : kind}
        name={object?.name ?? self?.name ?? ''}
        badge={object && <StatusBadge object={object} />}
        record={seesClues ? (object?.record ?? 0) : 0}
      />
      <Pages pages={pages} lead={seesClues && object && <ObjectTrouble object={object} />} />
    </>
  )
}

const tones: Readonly<Record<string, Tone>> = {
  ready: 'success',
  running: 'accent',
  completed: 'neutral',
  backoff: 'danger',
  failed: 'danger',
  pending: 'warning',
  creating: 'warning',
  terminating: 'warning',
  unknown: 'warning',
}

function StatusBadge({ object }: { readonly object: ObjectView }) {
  const text = useText(inspectorText)
  if (object.replicas) {
    const { ready, desired } = object.replicas
    return <Badge tone={ready >= desired ? 'success' : 'warning'}>{text.ready(ready, desired)}</Badge>
  }
  if (object.pod) return <Badge tone={tones[object.pod.look] ?? 'neutral'}>{object.pod.status}</Badge>
  if (object.node)
    return (
      <Badge tone={object.node.ready === 'True' ? 'success' : 'danger'}>
        {{ True: 'Ready', False: 'NotReady', Unknown: 'Unknown' }[object.node.ready]}
      </Badge>
    )
  return null
}

function Summary({ object, inspection }: { readonly object: ObjectView | undefined; readonly inspection: OfObject }) {
  const text = useText(inspectorText)
  return (
    <>
      {object && <Explanation target={{ type: 'object', uid: object.uid }} />}
      {object && <ObjectFacts object={object} />}
      <StandInSection images={inspection.standInImages ?? []} />
      {inspection.owners.length > 1 && (
        <Section title={text.owners}>
          <ul className="chips">
            {inspection.owners.slice(1).map((owner) => (
              <li key={owner.uid}>
                <Reference uid={owner.uid} label={`${owner.kind} ${owner.name}`} />
              </li>
            ))}
          </ul>
        </Section>
      )}
      {object && <Owned uid={object.uid} />}
      <Section title={text.conditions}>
        {inspection.conditions.length === 0 ? (
          <p className="inspector-quiet">{text.noConditions}</p>
        ) : (
          <ul className="conditions">
            {inspection.conditions.map((condition) => (
              <li key={condition.type}>
                <span className={`condition-mark is-${condition.status.toLowerCase()}`} aria-hidden="true" />
                <div>
                  <p>
                    <strong>{condition.type}</strong> {condition.status}
                    {condition.reason && ` · ${condition.reason}`}
                  </p>
                  {condition.message && <p className="inspector-quiet">{condition.message}</p>}
                </div>
              </li>
            ))}
          </ul>
        )}
      </Section>
    </>
  )
}

function ObjectFacts({ object }: { readonly object: ObjectView }) {
  const text = useText(inspectorText)
  const { pod, node, service, labels } = object
  const labelList = Object.entries(labels)
  return (
    <Facts
      facts={[
        [text.node, pod?.node && <NodeReference key="node" name={pod.node} />],
        [text.ip, pod?.ip],
        [text.type, service?.type],
        [text.clusterIP, service?.clusterIP],
        [text.externalIP, service?.externalIP],
        [text.ports, service?.ports.join(', ')],
        [text.endpoints, service && <Endpoints key="endpoints" uids={service.endpoints} />],
        [
          text.allocatable,
          node &&
            `${requestsOf(node.allocatableCpuMillis, node.allocatableMemoryBytes)}, ${text.pods} ${node.allocatablePods}`,
        ],
        [text.taints, node?.taints.join('\n')],
        [text.created, text.at(timeText(object.createdAtMs))],
        [
          text.labels,
          labelList.length > 0 && (
            <ul key="labels" className="labels" translate="no">
              {labelList.map(([key, value]) => (
                <li key={key}>
                  {key}
                  {value !== '' && `=${value}`}
                </li>
              ))}
            </ul>
          ),
        ],
      ]}
    />
  )
}

function requestsOf(cpuMillis: number, memoryBytes: number): string {
  return `${cpuMillis >= 1000 ? cpuMillis / 1000 : `${cpuMillis}m`} CPU, ${Math.round(memoryBytes / 2 ** 20)}Mi`
}

function Endpoints({ uids }: { readonly uids: readonly string[] }) {
  return (
    <ul className="chips">
      {uids.slice(0, 40).map((uid) => (
        <li key={uid}>
          <PodReference uid={uid} />
        </li>
      ))}
      {uids.length > 40 && <li>+{uids.length - 40}</li>}
      {uids.length === 0 && <li>0</li>}
    </ul>
  )
}

function PodReference({ uid }: { readonly uid: string }) {
  const name = useCluster((cluster) => cluster.objects.get(uid)?.name ?? uid)
  return <Reference uid={uid} label={name} />
}

function NodeReference({ name }: { readonly name: string }) {
  const uid = useCluster((cluster) => cluster.nodes.get(name))
  return uid ? <Reference uid={uid} label={name} /> : name
}

export function Reference({ uid, label }: { readonly uid: string; readonly label: string }) {
  return (
    <button type="button" className="reference" translate="no" onClick={() => inspectTarget({ type: 'object', uid })}>
      {label}
    </button>
  )
}

function Owned({ uid }: { readonly uid: string }) {
  const text = useText(inspectorText)
  const owned = useCluster((cluster) => {
    const found: string[] = []
    for (const object of cluster.objects.values()) if (object.owner === uid && found.length < 60) found.push(object.uid)
    return found.join(' ')
  })
  if (owned === '') return null
  return (
    <Section title={text.owns}>
      <ul className="chips">
        {owned.split(' ').map((each) => (
          <li key={each}>
            <PodReference uid={each} />
          </li>
        ))}
      </ul>
    </Section>
  )
}

function Events({ inspection }: { readonly inspection: OfObject }) {
  const text = useText(inspectorText)
  if (inspection.events.length === 0) return <p className="inspector-note">{text.noEvents}</p>
  return (
    <ul className="events">
      {[...inspection.events].reverse().map((event, index) => (
        <li
          key={`${event.reason} ${event.atMs} ${index}`}
          className={event.type === 'Warning' ? 'is-warning' : undefined}
        >
          <p>
            <strong>{event.reason}</strong>
            {event.count > 1 && <Badge>{text.times(event.count)}</Badge>}
            <span className="inspector-quiet">
              {timeText(event.atMs, 0)} · {event.source}
            </span>
          </p>
          <p>{event.message}</p>
        </li>
      ))}
    </ul>
  )
}
