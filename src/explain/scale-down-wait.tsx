import type { ReactNode } from 'react'
import type { Autoscaling } from '../../workers/contract/autoscaling.ts'
import { seek } from '../bridge/commands.ts'
import { autoscalingText } from '../i18n/explain/autoscaling.ts'
import { useText } from '../i18n/text.ts'
import { WaitButton } from './wait-button.tsx'

/** Each sync until then takes a few milliseconds more than its period. */
const slackMs = 500

export function ScaleDownWait({ autoscaling }: { readonly autoscaling: Autoscaling | undefined }): ReactNode {
  const text = useText(autoscalingText)
  const atMs = autoscaling?.scalesDownAtMs
  return atMs ? <WaitButton untilMs={atMs} label={text.scalesDown} onSkip={() => seek(atMs + slackMs)} /> : null
}
