import { type ReactNode, useState } from 'react'
import { PathButton } from '../../explain/path-button.tsx'
import { actionText } from '../../i18n/explain/actions.ts'
import { useText } from '../../i18n/text.ts'
import { useCluster } from '../../state/cluster/cluster-store.ts'
import { usePlayback } from '../../state/time/playback.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { lineOf } from '../direct-action.ts'
import { type Receipt, receiptAt, summaryOf } from '../receipt.ts'
import { cancelAction } from '../run-action.ts'
import './receipt-line.css'

/** An action's command and the gist of its result at the moment shown. A press shows both in full. */
export function ReceiptLine({ receipt }: { readonly receipt: Receipt }): ReactNode {
  const text = useText(actionText)
  const nowMs = useCluster((cluster) => cluster.nowMs)
  const isPast = usePlayback((playback) => playback.isPast)
  const { action } = receipt
  const isLog = action.name.includes('logs')
  const [reading, setReading] = useState<'no' | 'yes' | 'when-done'>(
    receipt.state === 'running' && (isLog || action.name === 'describe') ? 'when-done' : 'no',
  )
  if (isPast && nowMs < receipt.startedAtMs) return null
  const { state, output } = receiptAt(receipt, nowMs)
  const note = state === 'failed' ? action.failureNote : state === 'done' ? action.note : undefined
  const line = lineOf(action)
  return (
    <>
      <button type="button" className={`receipt is-${state}`} aria-haspopup="dialog" onClick={() => setReading('yes')}>
        <span className="receipt-state" role="img" aria-label={text.states[state]}>
          {{ running: '…', done: '✓', failed: '✗' }[state]}
        </span>
        <code>{line || action.label}</code>{' '}
        <span className="receipt-summary">{note ?? summaryOf(output, 'printsResult' in action && !isLog)}</span>
        {(note || state === 'failed' || output.trim().includes('\n')) && (
          <span className="receipt-more">{text.showAll}</span>
        )}
      </button>
      {action.name === 'request' && state !== 'running' && <PathButton />}
      {receipt.state === 'running' && nowMs - receipt.startedAtMs > 1000 && line && (
        <Button size="small" variant="quiet" onClick={() => cancelAction(receipt)}>
          {text.cancel}
        </Button>
      )}
      {(reading === 'yes' || (reading === 'when-done' && state === 'done')) && (
        <Dialog
          title={action.label.replace('…', '')}
          closeLabel={text.close}
          width={860}
          onClose={() => setReading('no')}
        >
          <div className="receipt-full" aria-live="off">
            {line && <code>$ {line}</code>}
            {note && <p>{note}</p>}
            {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls. */}
            <pre translate="no" ref={isLog ? scrollToEnd : undefined} tabIndex={0}>
              {output || text.noOutput}
            </pre>
          </div>
        </Dialog>
      )}
    </>
  )
}

function scrollToEnd(element: HTMLElement | null): void {
  // The dialog has no size until it has opened.
  requestAnimationFrame(() => element?.scrollTo(0, element.scrollHeight))
}
