import { History, X } from 'lucide-react'
import { type ReactNode, useEffect, useLayoutEffect, useRef } from 'react'
import { onInput, seek } from '#src/bridge/commands.ts'
import { trafficText } from '#src/i18n/explain/views/traffic.ts'
import { useText } from '#src/i18n/text.ts'
import { useLesson } from '#src/state/lessons/lesson.ts'
import { timeText } from '#src/state/time/time-text.ts'
import { Button } from '#src/ui/button.tsx'
import { IconButton } from '#src/ui/icon-button.tsx'
import type { FailureCause, TrafficModel, TrafficRequest } from '#workers/contract/traffic.ts'
import { Status } from '../kit/status.tsx'
import { whyFailed } from './impact-text.ts'

type FailureDetailsProps = {
  readonly traffic: TrafficModel
  readonly request: TrafficRequest
  readonly onClose: () => void
}

/** Late enough for the request to be drawn at the hop that stopped it. */
export const arrivalMs = 900

/** Where one request stopped and why, and the count of each cause. */
export function FailureDetails({ traffic, request, onClose }: FailureDetailsProps): ReactNode {
  const text = useText(trafficText)
  const { failure, sentAtMs, doneAtMs = sentAtMs } = request
  const element = useRef<HTMLElement>(null)
  // The details are about the cluster as it was before the user's next action, or a lesson's next step.
  useEffect(() => onInput(onClose), [onClose])
  useEffect(() => useLesson.subscribe((now, before) => now.stepStartMs !== before.stepStartMs && onClose()), [onClose])
  useLayoutEffect(() => placeBelowBar(element.current))
  if (!failure) return null
  return (
    <section
      ref={element}
      className="traffic-details"
      aria-label={text.whyTitle}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return
        event.preventDefault()
        onClose()
      }}
    >
      <div className="traffic-details-head">
        <Status tone="bad">{text.causes[failure.cause]}</Status>
        <span>{text.at(timeText(sentAtMs, 1))}</span>
        <Button size="small" icon={<History />} onClick={() => void seek(doneAtMs + arrivalMs)}>
          {text.rewind}
        </Button>
        <IconButton size="small" label={text.close} icon={<X />} onClick={onClose} />
      </div>
      <FailureExplanation traffic={traffic} request={request} />
    </section>
  )
}

export function FailureExplanation({ traffic, request }: Omit<FailureDetailsProps, 'onClose'>): ReactNode {
  const text = useText(trafficText)
  const { error } = request.failure ?? {}
  if (error === undefined) return null
  return (
    <>
      <p role="status">{whyFailed(request, text)}</p>
      <p className="traffic-details-error">
        {text.clientSaw}: <code>{request.url ? `${request.url}: ${error}` : error}</code>
      </p>
      <ul className="traffic-causes">
        {Object.entries(traffic.causes).map(([each, count]) => (
          <li key={each}>
            {text.causes[each as FailureCause]} <strong>{count.toLocaleString('en-US')}</strong>
          </li>
        ))}
      </ul>
    </>
  )
}

/** The details hang in the top layer, over the chart and what is below it, so that they cover no pod. */
function placeBelowBar(element: HTMLElement | null): void {
  const panel = element?.parentElement?.getBoundingClientRect()
  const bar = element?.parentElement?.querySelector('.traffic-totals')?.getBoundingClientRect()
  if (!element || !panel || !bar) return
  element.popover = 'manual'
  element.togglePopover(true)
  // A large pane zooms its view, and with it these lengths.
  const zoom = element.currentCSSZoom || 1
  const top = Math.min(bar.bottom, innerHeight - element.getBoundingClientRect().height - 4)
  element.style.left = `${panel.left / zoom + 8}px`
  element.style.width = `${Math.min(760, panel.width / zoom - 16)}px`
  element.style.top = `${Math.max(0, top) / zoom}px`
}
