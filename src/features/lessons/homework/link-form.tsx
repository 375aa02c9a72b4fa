import { type ReactNode, useState } from 'react'
import { assignmentQuery, isSameHomework, queryOfLink, readAssignment } from '#common/lesson/homework/assignment.ts'
import type { ClassTable } from '#common/lesson/homework/class-table.ts'
import { currentRelease } from '#common/recording/releases.ts'
import { homeworkText } from '#src/i18n/lessons/homework.ts'
import { useText } from '#src/i18n/text.ts'
import { Button } from '#src/ui/button.tsx'
import { gradeByLink, useResults } from './results-store.ts'

/** Asks for the teacher's link where the students' files would otherwise decide which edition counts. */
export function LinkForm({ table: { assignment, sections, group } }: { readonly table: ClassTable }): ReactNode {
  const text = useText(homeworkText).results.link
  const tables = useResults((results) => results.tables)
  const isConfirmed = useResults(({ links }) => links.some((one) => assignmentQuery(one) === group))
  const [link, setLink] = useState('')
  const [problem, setProblem] = useState('')
  if (!assignment) return null
  const hasEarlierEdition = sections
    .flatMap(({ editions }) => [...(editions?.values() ?? [])])
    .some(({ edition }) => edition && !edition.releases.includes(currentRelease))
  const isSplit = tables.filter((one) => one.assignment && isSameHomework(one.assignment, assignment)).length > 1
  if (!hasEarlierEdition && !isSplit && !isConfirmed) return null
  const submit = (): void => {
    try {
      const own = readAssignment(queryOfLink(link))
      if (!isSameHomework(own, assignment)) return setProblem(text.other)
      setProblem('')
      void gradeByLink(own)
    } catch (error) {
      setProblem((error as Error).message)
    }
  }
  return (
    <form
      className="lesson-box homework-link-form"
      onSubmit={(event) => {
        event.preventDefault()
        submit()
      }}
    >
      <p aria-live="polite">{(isConfirmed ? text.confirmed : text.unconfirmed)(assignment.release)}</p>
      <div className="lesson-row is-bottom">
        <label className="lesson-field">
          {text.label}
          <input className="lesson-input" value={link} onChange={({ target }) => setLink(target.value)} />
        </label>
        <Button type="submit">{text.use}</Button>
      </div>
      {problem && <p role="alert">{problem}</p>}
    </form>
  )
}
