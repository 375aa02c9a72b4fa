import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react'
import { loadShapes, maxPerSecond } from '#common/recording/load.ts'
import { chartText } from '#src/i18n/explain/views/chart.ts'
import { trafficText } from '#src/i18n/explain/views/traffic.ts'
import { useText } from '#src/i18n/text.ts'
import { useChartChoices } from '#src/state/views/chart-choices.ts'
import { Menu } from '#src/ui/menu.tsx'
import type { LoadShape } from '#workers/contract/fault.ts'
import type { TrafficModel } from '#workers/contract/traffic.ts'
import { setTraffic } from './requests.ts'

const rates = [0, 1, 2, 4, 6, 10, 15, 20, 30, 40, 50, 60, 80, 100, 150, 200, maxPerSecond]

/** The rate and the shape of a target's load. One drag is one input. */
export function LoadControl({
  traffic: { target, perSecond, settings },
}: {
  readonly traffic: TrafficModel
}): ReactNode {
  const [text, words] = [useText(chartText), useText(trafficText)]
  const slider = useRef<HTMLInputElement>(null)
  const [dragged, setDragged] = useState<{ readonly from: number; readonly to: number }>()
  if (dragged && dragged.from !== perSecond) setDragged(undefined)
  const rate = dragged?.to ?? perSecond
  const { shape = 'steady' } = settings
  const send = (nextRate: number, nextShape: LoadShape): void =>
    setTraffic(target, nextRate, { ...settings, shape: nextShape })
  const commit = useEffectEvent(() => send(rate, shape))
  // React's `onChange` also fires during the drag.
  useEffect(() => {
    const { current } = slider
    current?.addEventListener('change', commit)
    return () => current?.removeEventListener('change', commit)
  }, [])
  const loadRequests = useChartChoices((choices) => choices.loadRequests)
  useEffect(() => {
    if (loadRequests > 0 && slider.current?.closest('.is-slim')) slider.current.focus()
  }, [loadRequests])
  const items = loadShapes.map((name) => ({
    name,
    label: text.shapes[name],
    checked: name === settings.shape,
    onSelect: () => send(perSecond || 10, name),
  }))
  return (
    <div className="traffic-load">
      <input
        ref={slider}
        type="range"
        min={0}
        max={rates.length - 1}
        value={rates.findIndex((one) => one >= rate)}
        aria-label={text.load}
        aria-valuetext={rate > 0 ? words.rateChoice(rate) : words.stopped}
        onChange={({ target: { valueAsNumber } }) => setDragged({ from: perSecond, to: rates[valueAsNumber] ?? 0 })}
      />
      <b aria-hidden="true">{rate > 0 ? words.rate(rate) : words.stopped}</b>
      <Menu label={text.shape} className="traffic-title" items={items}>
        {settings.shape ? text.shapes[shape] : text.plain}
      </Menu>
    </div>
  )
}
