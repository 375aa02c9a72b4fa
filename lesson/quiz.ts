import type { Quiz } from '../workers/contract/lesson.ts'

/** Whether exactly the correct choices are selected. */
export function isCorrect({ answers }: Quiz, selected: readonly number[]): boolean {
  return answers.every((answer) => selected.includes(answer)) && selected.every((choice) => answers.includes(choice))
}

/** A wrong choice that reads like a correct one, as can happen when choices contain variables. */
export function repeatedChoice({ choices, answers }: Quiz): string | undefined {
  const correct = choices.filter((_, index) => answers.includes(index))
  return choices.find(
    ({ en, ko }, index) =>
      !answers.includes(index) && correct.some((other) => other.en === en || (ko !== undefined && other.ko === ko)),
  )?.en
}
