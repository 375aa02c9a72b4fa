import type { Fault } from '../contract/fault.ts'

/** Whether this is one of the `Fault` types that break nothing. */
export function isHarmless({ type }: Pick<Fault, 'type'>): boolean {
  return type === 'cordon' || type === 'visits' || type === 'traffic'
}
