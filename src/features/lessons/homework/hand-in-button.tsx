// Every lesson loads this, so the dialog and its text load on demand.

import { Send } from 'lucide-react'
import { lazy, type ReactNode, useState } from 'react'
import type { Attempt } from '#common/lesson/engine/attempt.ts'
import { type Assignment, readAssignment } from '#common/lesson/homework/assignment.ts'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { openOverlay } from '#src/state/workspace.ts'
import { Button } from '#src/ui/button.tsx'
import { LazyBoundary } from '#src/ui/lazy-boundary.tsx'
import { selectCatalogTab } from '../catalog/catalog-store.ts'
import { hostAllows, scormLaunch } from '../host-capabilities.ts'
import { usePlayer } from '../player/player-store.ts'
import { mustAskStudent } from './ask-student.ts'
import { assignedSeed, assignmentOf } from './assignment-store.ts'
import { StorageNote } from './storage-note.tsx'
import { useIsAssigned } from './use-is-assigned.ts'

const HandInDialog = lazy(async () => ({ default: (await import('./hand-in-dialog.tsx')).HandInDialog }))

type HandInControl = Readonly<Record<'open' | 'openForm', () => Promise<void>>> & { readonly dialog: ReactNode }

/** `open` hands in the open lesson, or shows the assignment that it belongs to. A package has one assignment, which it hands in. `openForm` goes straight to the assignment's file. Render `dialog`. */
export function useHandIn(): HandInControl {
  const [form, setForm] = useState<{ readonly assignment?: Assignment }>()
  const close = (): void => setForm(undefined)
  const open = async (): Promise<void> => {
    const { key = '', seed } = usePlayer.getState().attempt ?? {}
    if (!hostAllows('handInAssignment') || (await assignedSeed(key, seed)) === undefined) return setForm({})
    const launch = scormLaunch()
    if (launch) return setForm({ assignment: readAssignment(launch.query) })
    selectCatalogTab('homework')
    openOverlay('lessons')
  }
  const openForm = async (): Promise<void> => {
    const { key = '', seed } = usePlayer.getState().attempt ?? {}
    const assignment = await assignmentOf(key, seed)
    if (assignment && hostAllows('handInAssignment') && !(await mustAskStudent())) setForm({ assignment })
    else await open()
  }
  const dialog = form && (
    <LazyBoundary onError={close}>
      <HandInDialog assignment={form.assignment} onClose={close} />
    </LazyBoundary>
  )
  return { open, openForm, dialog }
}

export function HandInButton({ attempt }: { readonly attempt: Attempt }): ReactNode {
  const { handIn } = useText(lessonText).homework
  const { open, openForm, dialog } = useHandIn()
  const isAssigned = useIsAssigned(attempt)
  if (hostAllows('reportScore')) return null
  return (
    <div className={isAssigned ? 'lesson-row lesson-hand-in' : 'lesson-row'}>
      <Button
        variant={isAssigned ? 'primary' : 'quiet'}
        size={isAssigned ? 'medium' : 'small'}
        icon={<Send />}
        onClick={() => void open()}
      >
        {handIn}
      </Button>
      {isAssigned && <StorageNote onSave={() => void openForm()} />}
      {dialog}
    </div>
  )
}
