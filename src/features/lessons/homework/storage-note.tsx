import { Download } from 'lucide-react'
import { type ReactNode, useEffect } from 'react'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { requestPersistentStorage, usePersistence } from '#src/state/storage/persistent-storage.ts'
import { Button } from '#src/ui/button.tsx'
import { hostAllows } from '../host-capabilities.ts'

/** Offers the hand-in file of homework that the browser has refused to keep. */
export function StorageNote({ onSave }: { readonly onSave: () => void }): ReactNode {
  const text = useText(lessonText).homework
  const { isRefused } = usePersistence()
  useEffect(requestPersistentStorage, [])
  if (!isRefused || hostAllows('reportScore')) return null
  return (
    <div className="lesson-row homework-storage">
      <span className="catalog-note">{text.mayBeDeleted}</span>
      <Button size="small" icon={<Download />} onClick={onSave}>
        {text.saveSoFar}
      </Button>
    </div>
  )
}
