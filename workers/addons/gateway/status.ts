import { at, isObject, listAt } from '../../apimachinery/json-value.ts'

/** Adds `observedGeneration` and `lastTransitionTime` to every condition in a status. The time is kept while the status is. */
export function stampConditions(status: unknown, before: unknown, observedGeneration: number, now: string): unknown {
  if (Array.isArray(status))
    return status.map((item, index) => stampConditions(item, at(before, index), observedGeneration, now))
  if (!isObject(status)) return status
  const stamp = (condition: unknown): unknown => {
    const same = listAt(before, 'conditions').find((old) =>
      ['type', 'status'].every((field) => at(old, field) === at(condition, field)),
    )
    return { observedGeneration, lastTransitionTime: at(same, 'lastTransitionTime') ?? now, ...(condition as object) }
  }
  return Object.fromEntries(
    Object.entries(status).map(([key, value]) => [
      key,
      key === 'conditions'
        ? listAt(value).map(stamp)
        : stampConditions(value, at(before, key), observedGeneration, now),
    ]),
  )
}
