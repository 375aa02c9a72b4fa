import type { Problem as FoundProblem, ObjectKey } from '../contract/problems.ts'
import type { Problem } from './api.ts'

/** A problem in English, with objects as text. */
export function plainProblem(problem: FoundProblem): Problem {
  const { object, cause, title, advice, missing, evidence, source, command, standIn } = problem
  const effects = problem.effects.map((effect) => ({ object: textOf(effect.object), message: effect.text.en }))
  return {
    object: textOf(object),
    message: [title.en, advice?.en, ...effects.map(({ message }) => message)].filter(Boolean).join(' '),
    cause,
    title: title.en,
    ...(advice && { advice: advice.en }),
    effects,
    ...(missing && { missing: textOf(missing) }),
    evidence,
    ...(source && { source: { ...source } }),
    command,
    ...(standIn && { standIn }),
  }
}

function textOf({ kind, namespace, name }: ObjectKey): string {
  return [kind, namespace, name].filter(Boolean).join('/')
}
