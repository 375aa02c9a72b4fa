import { TriangleAlert, Wrench } from 'lucide-react'
import type { ReactNode } from 'react'
import type { ServiceTrouble, ServiceWorkings } from '../../../../workers/contract/workings.ts'
import { useObject } from '../../../state/cluster-store.ts'
import { runInTerminal } from '../../../state/command-request.ts'
import { inspectTarget } from '../../../state/selection.ts'
import { Button } from '../../../ui/button.tsx'
import { PodLine } from './pod-line.tsx'
import { RuleLines } from './rule-lines.tsx'
import type { WorkingsText } from './workings-text.ts'

type Props = { readonly service: ServiceWorkings; readonly text: WorkingsText }

const mostPods = 30

/** How a Service finds who answers: selector, pods, EndpointSlices, ports, and the rules on the nodes. */
export function ServicePage({ service, text }: Props) {
  const { way, trouble, ports, isHeadless } = service
  if (way === 'external-name') return <p>{text.externalName}</p>
  return (
    <div className="workings">
      {trouble && <Trouble trouble={trouble} text={text} />}
      <ol className="stations">
        {way === 'by-hand' ? (
          <Station title={text.selector}>
            <p>{text.byHandEndpoints}</p>
          </Station>
        ) : (
          <>
            <Station title={text.selector}>
              <ul className="labels">
                {service.selector.map((label) => (
                  <li key={label}>{label}</li>
                ))}
              </ul>
            </Station>
            <Pods service={service} text={text} />
          </>
        )}
        <Slices service={service} text={text} />
        <Station title={text.port}>
          {ports.map(({ port, targetPort, numbers }) => (
            <code className="port-way" key={port}>
              {text.portWay(
                port,
                targetPort,
                numbers.join(', ') || (service.pods.length > 0 ? text.noNumber : targetPort),
              )}
            </code>
          ))}
        </Station>
        <Station title={text.rules}>
          {isHeadless ? <p>{text.headless}</p> : <Rules service={service} text={text} />}
        </Station>
      </ol>
    </div>
  )
}

function Station({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <li>
      <h3>{title}</h3>
      {children}
    </li>
  )
}

function Trouble({ trouble, text }: { readonly trouble: ServiceTrouble; readonly text: WorkingsText }) {
  const { fix } = trouble
  return (
    <div className="service-trouble" role="note">
      <TriangleAlert aria-hidden="true" />
      <p>{troubleText(trouble, text)}</p>
      {fix !== '' && (
        <Button size="small" icon={<Wrench />} data-tooltip={text.fixHint(fix)} onClick={() => runInTerminal(fix)}>
          {text.fix}
        </Button>
      )}
    </div>
  )
}

function troubleText(trouble: ServiceTrouble, text: WorkingsText): string {
  switch (trouble.type) {
    case 'none-ready':
      return text.trouble['none-ready']
    case 'no-match':
      return `${text.trouble['no-match']}${trouble.has === '' ? '' : ` ${text.labelsThere(trouble.has)}`}`
    case 'no-port':
    case 'other-port':
      return `${text.trouble[trouble.type](trouble.port)}${trouble.has === '' ? '' : ` ${text.portsThere(trouble.has)}`}`
  }
}

function Pods({ service: { pods }, text }: Props) {
  return (
    <Station title={text.matched(pods.length)}>
      <ul className="pod-lines">
        {pods.slice(0, mostPods).map((pod) => (
          <li key={pod.uid} className={`is-${pod.state}`}>
            <PodLine uid={pod.uid} name={pod.name}>
              {pod.ip !== '' && <code>{pod.ip}</code>} {text.states[pod.state]}
              {pod.state === 'not-ready' && <WhyNotReady uid={pod.uid} />}
            </PodLine>
          </li>
        ))}
        {pods.length > mostPods && <li>{text.more(pods.length - mostPods)}</li>}
      </ul>
    </Station>
  )
}

function WhyNotReady({ uid }: { readonly uid: string }) {
  const pod = useObject(uid)?.pod
  return pod ? `: ${pod.reason || pod.status}` : null
}

function Slices({ service: { slices }, text }: Props) {
  return (
    <Station title="EndpointSlice">
      {slices.length === 0 && <p>{text.noSlices}</p>}
      <ul className="pod-lines">
        {slices.map(({ uid, name, ready, notReady }) => (
          <li key={uid}>
            <button type="button" className="reference" onClick={() => inspectTarget({ type: 'object', uid })}>
              {name}
            </button>
            <span>{text.slices(ready, notReady)}</span>
          </li>
        ))}
      </ul>
    </Station>
  )
}

function Rules({ service: { rules }, text }: Props) {
  return (
    <>
      <p className="workings-note">{text.rulesHint}</p>
      {rules.map(({ nodes, lines }) => (
        <figure key={nodes.join()} className="node-rules">
          <figcaption>{rules.length === 1 ? text.everyNode : nodes.join(', ')}</figcaption>
          <RuleLines lines={lines} />
        </figure>
      ))}
    </>
  )
}
