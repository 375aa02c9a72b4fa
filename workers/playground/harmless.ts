import type { Fault } from '../contract/fault.ts'

/** What is asked for among the faults, but breaks nothing. */
export function isHarmless({ type }: Pick<Fault, 'type'>): boolean {
  return type === 'cordon' || type === 'visits' || type === 'traffic'
}
