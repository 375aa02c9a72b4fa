import { type ReactNode, useEffect } from 'react'
import { keepRun, pause, play } from '../../bridge/commands.ts'
import { sessionsText } from '../../i18n/panels/sessions.ts'
import { useText } from '../../i18n/text.ts'
import { setRunNotice } from '../../state/storage/session.ts'
import { usePlayback } from '../../state/time/playback.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { currentWriter } from './keep-session.ts'

/** Another tab has opened this tab's cluster, and only one may write it. */
export function MovedDialog(): ReactNode {
  const text = useText(sessionsText)
  // Nothing that happens here is saved, and it would take the other tab's processor time.
  useEffect(() => {
    if (!usePlayback.getState().playing) return undefined
    pause().catch(() => undefined)
    return () => void play().catch(() => undefined)
  }, [])
  const copy = (): void => {
    currentWriter().copy()
    // A stopped worker has a notice of its own.
    keepRun().catch(() => undefined)
  }
  return (
    <Dialog
      title={text.moved.title}
      closeLabel={text.close}
      width={480}
      onClose={() => setRunNotice(undefined)}
      restoresFocus
    >
      <div className="notice-details">
        <p>{text.moved.detail}</p>
        <footer>
          <Button variant="primary" onClick={() => location.reload()}>
            {text.moved.takeOver}
          </Button>
          <Button onClick={copy}>{text.moved.copy}</Button>
        </footer>
      </div>
    </Dialog>
  )
}
