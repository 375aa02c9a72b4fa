import { loadPage } from '#src/state/route/navigate.ts'
import { isLessonLink } from '#src/state/route/route.ts'
import { chooseStudent } from '#src/state/student.ts'
import { useWorkspace } from '#src/state/workspace.ts'
import { hostAllows } from '../host-capabilities.ts'

/** Loads the page anew for another student. It stores this one's work as it closes. Throws if storage is full or unavailable. */
export function changeStudent(scope: string): void {
  chooseStudent(scope)
  const isInCourse = useWorkspace.getState().overlay === 'lessons' || isLessonLink(location.search, location.hash)
  // An embedded lesson has no other place.
  if (!hostAllows('handInAssignment')) location.reload()
  else loadPage(isInCourse ? '?lessons=homework' : '')
}
