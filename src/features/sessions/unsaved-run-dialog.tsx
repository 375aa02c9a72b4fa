import type { ReactNode } from 'react'
import { commonText } from '../../i18n/core/common.ts'
import { sessionsText } from '../../i18n/panels/sessions.ts'
import { useText } from '../../i18n/text.ts'
import { setRunNotice } from '../../state/storage/session.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { saveRun } from './save-run.ts'

/** Asks before another run replaces one that could not be stored. */
export function UnsavedRunDialog({ onDiscard }: { readonly onDiscard: () => void }): ReactNode {
  const text = useText(sessionsText)
  const { close } = useText(commonText)
  const cancel = (): void => setRunNotice(undefined)
  return (
    <Dialog title={text.discardTitle} closeLabel={close} width={480} onClose={cancel} restoresFocus>
      <div className="notice-details">
        <p>{text.wouldLose}</p>
        <footer>
          <Button variant="primary" onClick={() => void saveRun()}>
            {text.save}
          </Button>
          <Button variant="danger" onClick={onDiscard}>
            {text.openAnyway}
          </Button>
          <Button onClick={cancel}>{text.no}</Button>
        </footer>
      </div>
    </Dialog>
  )
}
