import type { Quiz } from '../workers/contract/lesson.ts'

/** Whether exactly the correct choices are selected. */
export function isCorrect({ answers }: Quiz, selected: readonly number[]): boolean {
  return answers.every((answer) => selected.includes(answer)) && selected.every((choice) => answers.includes(choice))
}
