import type { ReactNode } from 'react'
import { studentText } from '#src/i18n/panels/student.ts'
import { useText } from '#src/i18n/text.ts'
import { confirmStudent } from '#src/state/student.ts'
import { Dialog } from '#src/ui/dialog.tsx'
import { StudentChoice } from './student-choice.tsx'

export function StudentDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const text = useText(studentText)
  const stay = (): void => {
    confirmStudent(true)
    onClose()
  }
  return (
    <Dialog title={text.question} closeLabel={text.close} onClose={onClose} width={560} restoresFocus>
      <StudentChoice canRename onContinue={stay} />
    </Dialog>
  )
}
