// On a shared computer, the person at a tab may not be its student. So homework waits until they have said who they are.
import { examOfItem, seedOfItem } from '#common/lesson/homework/assignment.ts'
import { confirmStudent, otherStudents, ownStudent, useStudent } from '#src/state/student.ts'
import { openOverlay, useWorkspace } from '#src/state/workspace.ts'
import { prepareCatalog } from '../catalog/catalog-store.ts'
import { isHomework, ownExams } from '../exam/stored-exams.ts'
import { hostAllows } from '../host-capabilities.ts'
import { findAttempts } from '../player/stored-attempt.ts'
import { assignedSeed, useAssignments } from './assignment-store.ts'
import { keysOfSource } from './lesson-source.ts'

/** Opens the lesson that the question has interrupted. */
let proceed: (() => Promise<void>) | undefined
useWorkspace.subscribe(({ overlay }, before) => {
  if (before.overlay && !overlay) proceed = undefined
})

/** In a browser that has nobody's homework yet, there is nothing to ask. */
export async function mustAskStudent(): Promise<boolean> {
  if (useStudent.getState().isConfirmed) return false
  const isUsed = ownStudent().name !== '' || otherStudents().length > 0
  if (hostAllows('changeStudent') && (isUsed || (await hasHomework()))) return true
  confirmStudent(true)
  return false
}

/** Shows the question in place of a lesson that is homework, and returns whether it did. `continueAsStudent` calls `open`. */
export async function askBeforeHomework(
  lesson: string,
  seed: number | undefined,
  open: () => Promise<void>,
): Promise<boolean> {
  if ((await assignedSeed(lesson, seed)) === undefined || !(await mustAskStudent())) return false
  prepareCatalog({ tab: 'homework', problem: undefined })
  openOverlay('lessons')
  proceed = open
  return true
}

export async function continueAsStudent(): Promise<void> {
  confirmStudent(true)
  const open = proceed
  proceed = undefined
  await open?.()
}

async function hasHomework(): Promise<boolean> {
  for (const { items, seed } of useAssignments.getState().assignments)
    for (const item of items)
      if (!examOfItem(item, seed) && findAttempts(await keysOfSource(item), seedOfItem(item, seed)).length > 0)
        return true
  return ownExams().some(isHomework)
}
