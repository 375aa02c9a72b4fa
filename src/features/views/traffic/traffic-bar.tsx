import { lazy, type ReactNode, useState } from 'react'
import { trafficText } from '#src/i18n/explain/views/traffic.ts'
import { useText } from '#src/i18n/text.ts'
import { useCan } from '#src/state/mode/use-can.ts'
import { targetLabel } from '#src/state/views/target-label.ts'
import { classNames } from '#src/ui/class-names.ts'
import { LazyBoundary } from '#src/ui/lazy-boundary.tsx'
import { Menu } from '#src/ui/menu.tsx'
import type { TrafficModel, TrafficRequest } from '#workers/contract/traffic.ts'
import { useRunCommand } from '../kit/command.tsx'
import { Status } from '../kit/status.tsx'
import { FailureDetails } from './failure-details.tsx'
import { LoadControl } from './load-control.tsx'
import { setTraffic } from './requests.ts'

const RequestDialog = lazy(async () => ({ default: (await import('./request-dialog.tsx')).RequestDialog }))

/** The target of the traffic, its load and its totals, as cells of the chart panel's grid. */
export function TrafficBar({ traffic }: { readonly traffic: TrafficModel }): ReactNode {
  const text = useText(trafficText)
  const seesClues = useCan('seeClues')
  const canChange = useRunCommand() !== undefined
  const [selected, setSelected] = useState<TrafficRequest>()
  const [isEditing, setIsEditing] = useState(false)
  const { target, perSecond, settings, succeeded, failed, lastFailure, impact } = traffic
  const title = <strong>{text.title(targetLabel(target))}</strong>
  const items = [
    { name: 'request', label: text.editRequest, onSelect: () => setIsEditing(true) },
    { name: 'stop', label: text.stop, disabled: perSecond === 0, onSelect: () => setTraffic(target, 0, settings) },
  ]
  const failures = <Status tone={impact ? 'bad' : 'neutral'}>{text.failed(failed.toLocaleString('en-US'))}</Status>
  return (
    <>
      {canChange ? (
        <>
          <Menu label={text.menu} className="traffic-title" items={items}>
            {title}
          </Menu>
          <LoadControl traffic={traffic} />
        </>
      ) : (
        <span className="traffic-title">
          {title}
          <span>{perSecond > 0 ? text.rate(perSecond) : text.stopped}</span>
        </span>
      )}
      <div className="traffic-totals">
        <Status tone="good">{text.succeeded(succeeded.toLocaleString('en-US'))}</Status>
        {failed > 0 && lastFailure && seesClues ? (
          <button
            type="button"
            className={classNames('traffic-failed', !impact && 'is-past')}
            aria-expanded={selected !== undefined}
            data-tooltip={text.whyTitle}
            onClick={() => setSelected(selected ? undefined : lastFailure)}
          >
            {failures}
          </button>
        ) : (
          failures
        )}
      </div>
      <LazyBoundary>
        {isEditing && <RequestDialog traffic={traffic} onClose={() => setIsEditing(false)} />}
      </LazyBoundary>
      {selected && <FailureDetails traffic={traffic} request={selected} onClose={() => setSelected(undefined)} />}
    </>
  )
}
