// The dialog that an action of the Clients card opens.
import { History } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { seek } from '#src/bridge/commands.ts'
import { trafficText } from '#src/i18n/explain/views/traffic.ts'
import { useText } from '#src/i18n/text.ts'
import { useCan } from '#src/state/mode/use-can.ts'
import { timeText } from '#src/state/time/time-text.ts'
import { Button } from '#src/ui/button.tsx'
import { Dialog } from '#src/ui/dialog.tsx'
import type { ViewResult } from '#workers/contract/view-models/view-result.ts'
import { useViewResult } from '../use-view-result.ts'
import { arrivalMs, FailureExplanation } from './failure-details.tsx'
import './traffic.css'

type Props = { readonly onClose: () => void }

/** The last request that had failed at the moment shown. */
export function FailuresDialog({ onClose }: Props): ReactNode {
  const text = useText(trafficText)
  const seesCauses = useCan('seeCauses')
  const result = useFirstResult()
  if (!result) return null
  const { traffic } = result
  const request = traffic?.lastFailure
  return (
    <Dialog title={text.whyTitle} closeLabel={text.close} onClose={onClose} width={520}>
      {traffic && request?.failure ? (
        <div className="traffic-request">
          <strong>{text.at(timeText(request.sentAtMs, 1))}</strong>
          {seesCauses ? (
            <FailureExplanation traffic={traffic} request={request} />
          ) : (
            <code>{request.failure.error}</code>
          )}
          <Button
            icon={<History />}
            onClick={() => void seek((request.doneAtMs ?? request.sentAtMs) + arrivalMs).then(onClose)}
          >
            {text.rewind}
          </Button>
        </div>
      ) : (
        <p>{text.noFailure}</p>
      )}
    </Dialog>
  )
}

/** The text of a dialog must not change while it is read. */
function useFirstResult(): ViewResult | undefined {
  const result = useViewResult({ type: 'diagram', subject: '' })
  const [first, setFirst] = useState(result)
  if (result && !first) setFirst(result)
  return first
}
