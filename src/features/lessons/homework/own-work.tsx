import { type ReactNode, useEffect, useState } from 'react'
import { studentText } from '#src/i18n/panels/student.ts'
import { useText } from '#src/i18n/text.ts'
import { announceText } from '#src/ui/announce.ts'
import { showProblem } from '../catalog/open-source.ts'
import { StudentButton } from '../student/student-button.tsx'
import { StudentChoice } from '../student/student-choice.tsx'
import { continueAsStudent, mustAskStudent } from './ask-student.ts'

/** Shows homework once the student has said whose it is. */
export function OwnWork({ children }: { readonly children: ReactNode }): ReactNode {
  const text = useText(studentText)
  const [isAsking, setIsAsking] = useState<boolean>()
  useEffect(() => void mustAskStudent().then(setIsAsking, showProblem), [])
  const goOn = (): void => {
    setIsAsking(false)
    continueAsStudent().catch(showProblem)
  }
  if (isAsking === undefined) return null
  if (isAsking)
    return (
      <section className="lesson-stack" aria-label={text.question}>
        <h3 ref={announceText}>{text.question}</h3>
        <StudentChoice onContinue={goOn} />
      </section>
    )
  return (
    <>
      <StudentButton />
      {children}
    </>
  )
}
