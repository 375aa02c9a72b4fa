import { type ReactNode, useEffect, useState } from 'react'
import { assignmentQuery } from '#common/lesson/homework/assignment.ts'
import { prepareCatalog, useCatalog } from '../catalog/catalog-store.ts'
import { AssignmentForm } from './assignment-form.tsx'
import { AssignmentList } from './assignment-list.tsx'
import { useAssignments } from './assignment-store.ts'
import './homework.css'

export function HomeworkTab({ isForTeachers }: { readonly isForTeachers: boolean }): ReactNode {
  const { assignments } = useAssignments()
  const [lessonToAssign] = useState(() => useCatalog.getState().lessonToAssign)
  useEffect(() => prepareCatalog({ lessonToAssign: undefined }), [])
  if (isForTeachers) return <AssignmentForm firstChoice={lessonToAssign} />
  return assignments.map((assignment) => <AssignmentList key={assignmentQuery(assignment)} assignment={assignment} />)
}
