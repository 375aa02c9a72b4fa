// Finds hand-ins that repeat another. Two students can have the same name, so only an exact repeat is left out.
import { groupOf, type Submission } from './class-table.ts'
import type { HandIn } from './hand-in.ts'

export type Duplicate = {
  /**
   * - `file`: the same student's same work, which is left out.
   * - `name`: other work under the same ID, or the same name if an ID is missing.
   * - `recording`: the same recording from another student.
   */
  readonly type: 'file' | 'name' | 'recording'
  readonly of: Submission
}

export class Duplicates {
  readonly #byGroup = new Map<string, Submission[]>()
  readonly #byRuns = new Map<string, Submission>()

  constructor(submissions: readonly Submission[]) {
    for (const submission of submissions) this.add(submission)
  }

  /** Returns the earlier hand-in that this one repeats. */
  add(submission: Submission): Duplicate | undefined {
    const { handIn } = submission
    const group = this.#byGroup.get(groupOf(handIn)) ?? []
    const namesakes = group.filter((other) => isSameStudent(other.handIn, handIn))
    const same = namesakes.find((other) => contentOf(other.handIn) === contentOf(handIn))
    if (same) return { type: 'file', of: same }
    this.#byGroup.set(groupOf(handIn), [...group, submission])
    // Students with one seed who have only opened a lesson can have the same recording.
    const runs = handIn.lessons.flatMap((work) => (work.steps.some(({ score }) => score > 0) && work.runs) || [])
    const original = runs.map((one) => this.#byRuns.get(one)).find((one) => one && !isSameStudent(one.handIn, handIn))
    for (const one of runs) if (!this.#byRuns.has(one)) this.#byRuns.set(one, submission)
    if (original) return { type: 'recording', of: original }
    return namesakes[0] && { type: 'name', of: namesakes[0] }
  }
}

function isSameStudent(a: HandIn, b: HandIn): boolean {
  return a.studentId && b.studentId ? a.studentId === b.studentId : a.student === b.student
}

function contentOf({ student, studentId, lessons }: HandIn): string {
  return JSON.stringify([student, studentId, lessons])
}
