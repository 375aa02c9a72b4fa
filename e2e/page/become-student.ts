import type { Page } from './open-page.ts'

/** Chooses the student with this name, or else starts as a new one, and follows the load that the page asks for. */
export async function becomeStudent(page: Page, name: string): Promise<Page> {
  const { addStudent, otherStudents } = await import('../../src/state/student.ts')
  const { changeStudent } = await import('../../src/features/lessons/student/change-student.ts')
  changeStudent(otherStudents().find((one) => one.name === name)?.scope ?? addStudent({ name, studentId: '' }))
  return page.goTo(page.tab.loads.pop() ?? '')
}
