// Finds hand-ins that repeat another. Two students can have the same name, so only an exact repeat is left out.
import { groupOf, type Submission } from './class-table.ts'

export type Duplicate = {
  /**
   * - `file`: the same student's same work, which is left out.
   * - `name`: other work under the same name.
   * - `recording`: the same recording under another name.
   */
  readonly type: 'file' | 'name' | 'recording'
  readonly of: Submission
}

export class Duplicates {
  readonly #byName = new Map<string, Submission[]>()
  readonly #byRuns = new Map<string, Submission>()

  constructor(submissions: readonly Submission[]) {
    for (const submission of submissions) this.add(submission)
  }

  /** Returns the earlier hand-in that this one repeats. */
  add(submission: Submission): Duplicate | undefined {
    const { handIn } = submission
    const name = JSON.stringify([groupOf(handIn), handIn.student])
    const namesakes = this.#byName.get(name) ?? []
    const same = namesakes.find((other) => JSON.stringify(other.handIn.lessons) === JSON.stringify(handIn.lessons))
    if (same) return { type: 'file', of: same }
    this.#byName.set(name, [...namesakes, submission])
    // Students with one seed who have only opened a lesson can have the same recording.
    const runs = handIn.lessons.flatMap((work) => (work.steps.some(({ score }) => score > 0) && work.runs) || [])
    const original = runs
      .map((one) => this.#byRuns.get(one))
      .find((one) => one && one.handIn.student !== handIn.student)
    for (const one of runs) if (!this.#byRuns.has(one)) this.#byRuns.set(one, submission)
    if (original) return { type: 'recording', of: original }
    return namesakes[0] && { type: 'name', of: namesakes[0] }
  }
}
