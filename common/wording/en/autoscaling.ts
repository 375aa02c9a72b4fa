import type { Autoscaling } from '#workers/contract/autoscaling.ts'

const pods = (count: number): string => (count === 1 ? '1 pod' : `${count} pods`)

/** An autoscaler's arithmetic, and what holds it back. */
export function explainAutoscaling(values: Autoscaling): string {
  const { to, resource = '', usage, target, formula, idle, busy, skipped, hold } = values
  const adjustments = [
    idle && `counting ${pods(idle)} without usable metrics as idle`,
    busy && `counting ${pods(busy)} without metrics as busy`,
    skipped && `leaving out ${skipped} not ready`,
  ].filter(Boolean)
  const name = resource.replace(/^cpu/, 'CPU').replace(/^m/, 'M')
  const holds = {
    tolerance: `Usage is within the tolerance, so it stays at ${to}.`,
    uncertain: `That points the other way, so it stays at ${to}.`,
    max: `The maximum is ${to}.`,
    min: `The minimum is ${to}.`,
    rate: `The rate limit holds it at ${to}.`,
    window: `The stabilization window holds it at ${to}.`,
    'no-metrics': `A metric is missing, so it stays at ${pods(to)}.`,
    zero: 'Scaling is off at 0 replicas.',
  }
  const basis = [`${name} is at ${usage} for a target of ${target}`, ...adjustments].join(', ')
  return [formula && `${basis}: ${formula}.`, hold && holds[hold]].filter(Boolean).join(' ')
}
