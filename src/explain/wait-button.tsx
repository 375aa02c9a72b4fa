import { FastForward } from 'lucide-react'
import type { ReactNode } from 'react'
import { outageText } from '../i18n/core/outage.ts'
import { useText } from '../i18n/text.ts'
import { useCluster } from '../state/cluster/cluster-store.ts'
import { timeText } from '../state/time/time-text.ts'
import { Button } from '../ui/button.tsx'
import './node-outage.css'

type Props = { readonly untilMs: number; readonly label: (time: string) => ReactNode; readonly onSkip: () => unknown }

/** A countdown, on a button that goes to its end. */
export function WaitButton({ untilMs, label, onSkip }: Props): ReactNode {
  const text = useText(outageText)
  const seconds = useCluster(({ nowMs }) => Math.ceil((untilMs - nowMs) / 1000))
  if (seconds <= 0) return null
  return (
    <Button className="skip-wait" size="small" onClick={() => void onSkip()}>
      <b>{label(timeText(seconds * 1000, 0))}</b>{' '}
      <span>
        {text.skip}
        <FastForward />
      </span>
    </Button>
  )
}
