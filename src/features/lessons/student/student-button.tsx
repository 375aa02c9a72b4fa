import { UserRound } from 'lucide-react'
import type { ReactNode } from 'react'
import { studentText } from '#src/i18n/panels/student.ts'
import { useText } from '#src/i18n/text.ts'
import { useStudent } from '#src/state/student.ts'
import { openOverlay } from '#src/state/workspace.ts'
import { Button } from '#src/ui/button.tsx'
import { hostAllows } from '../host-capabilities.ts'
import './student.css'

/** Says whose work the page shows. */
export function StudentButton(): ReactNode {
  const text = useText(studentText)
  const name = useStudent((student) => student.name)
  if (!hostAllows('changeStudent')) return null
  return (
    <Button className="student-button" variant="quiet" icon={<UserRound />} onClick={() => openOverlay('student')}>
      <span className="sr-only">{text.title}: </span>
      <span className="student-name" translate={name ? 'no' : undefined}>
        {name || text.unnamed}
      </span>{' '}
      <span className="student-change">{text.change}</span>
    </Button>
  )
}
