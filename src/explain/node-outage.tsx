import type { ReactNode } from 'react'
import type { NodeOutage } from '../../workers/contract/story.ts'
import { moveStory } from '../bridge/story.ts'
import { outageText } from '../i18n/core/outage.ts'
import { useText } from '../i18n/text.ts'
import { useCluster } from '../state/cluster/cluster-store.ts'
import { podsOn, runningPodCount } from './cluster-queries.ts'
import { WaitButton } from './wait-button.tsx'
import './node-outage.css'

type Props = { readonly outage: NodeOutage }

/** The machine's real state beside what the API says. */
export function OutageComparison({ outage }: Props): ReactNode {
  const text = useText(outageText)
  const { node } = outage
  const actual = useCluster((cluster) => runningPodCount(cluster, node))
  const reported = useCluster((cluster) => podsOn(cluster, node).filter(({ pod }) => pod?.status === 'Running').length)
  return (
    <div className="outage">
      <dl>
        <div>
          <dt>{`${text.machine} · ${node}`}</dt>
          <dd>
            <strong>{text.actual[outage.actual]}</strong>
          </dd>
          <dd>{text.actualPods(actual)}</dd>
        </div>
        <div>
          <dt>{text.api}</dt>
          <dd>
            <strong>{outage.reported}</strong>
          </dd>
          <dd>{text.reportedPods(reported)}</dd>
        </div>
      </dl>
      <SkipWait outage={outage} />
    </div>
  )
}

/** The countdown to the control plane's next reaction, on a button that goes there. */
export function SkipWait({ outage: { node, next } }: Props): ReactNode {
  const text = useText(outageText)
  if (!next) return null
  const label = (time: string): ReactNode => (
    <>
      <bdi>{node}: </bdi>
      {text[next.type](time)}
    </>
  )
  return <WaitButton untilMs={next.atMs} label={label} onSkip={() => moveStory({ type: 'skip-wait', node })} />
}
