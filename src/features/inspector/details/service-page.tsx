import type { ReactNode } from 'react'
import type { DetailsText } from '#src/i18n/panels/details.ts'
import { inspectTarget } from '#src/state/views/selection.ts'
import type { ServiceDetails } from '#workers/contract/object-details.ts'
import { RuleLines } from './rule-lines.tsx'
import { Section } from './section.tsx'

type Props = { readonly service: ServiceDetails; readonly text: DetailsText }

/** A Service's EndpointSlices and the rules that kube-proxy makes of them. The service view draws its ports and pods. */
export function ServicePage({ service: { isExternalName, isHeadless, slices, rules }, text }: Props): ReactNode {
  if (isExternalName) return <p>{text.externalName}</p>
  return (
    <div className="object-details">
      <Section title="EndpointSlice">
        {slices.length === 0 && <p>{text.noSlices}</p>}
        <ul className="pod-lines">
          {slices.map(({ uid, name, ready, notReady }) => (
            <li key={uid}>
              <button
                type="button"
                className="reference"
                translate="no"
                onClick={() => inspectTarget({ type: 'object', uid })}
              >
                {name}
              </button>
              <span>{text.slices(ready, notReady)}</span>
            </li>
          ))}
        </ul>
      </Section>
      <Section title={text.rules}>
        <p className="object-details-note">{isHeadless ? text.headless : text.rulesHint}</p>
        {rules.map(({ nodes, lines }) => (
          <figure key={nodes.join()} className="node-rules">
            <figcaption>{rules.length === 1 ? text.everyNode : nodes.join(', ')}</figcaption>
            <RuleLines lines={lines} />
          </figure>
        ))}
      </Section>
    </div>
  )
}
