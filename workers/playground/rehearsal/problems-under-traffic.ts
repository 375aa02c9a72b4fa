// Faults of connections show only while requests fail, so this sends some to every HTTP Service before it asks.
import type { TrafficFault } from '../../contract/fault.ts'
import type { Problem } from '../../contract/problems.ts'
import { Application } from './application.ts'
import { OutageLog } from './outage-log.ts'
import { isHttp, targetOf } from './rehearsal-traffic.ts'
import type { LiveRun } from './settle.ts'

/** Long enough for several calls that time out. */
const trafficMs = 12_000

export async function problemsUnderTraffic({ playground, simulation }: LiveRun): Promise<readonly Problem[]> {
  const before = new Set((await playground.problems()).map(({ id }) => id))
  const running = playground.trafficFlows.filter(({ fault }) => fault.perSecond > 0).map(({ fault }) => fault.target)
  const flows = new OutageLog(new Application(simulation)).services
    .filter(isHttp)
    .map((service): TrafficFault => ({ type: 'traffic', target: targetOf(service), perSecond: 2, skipsDns: true }))
    .filter(({ target }) => !running.includes(target))
  for (const flow of flows) await playground.chaos(flow)
  if (flows.length > 0) await playground.runUntil(simulation.agenda.nowMs + trafficMs)
  const problems = await playground.problems()
  for (const flow of flows) await playground.chaos({ ...flow, perSecond: 0 })
  // A policy that keeps out only these requests is doing its job. One that blocks a pod has that pod among its effects.
  return problems.filter(({ id, cause, effects }) => before.has(id) || cause !== 'policy-blocks' || effects.length > 0)
}
