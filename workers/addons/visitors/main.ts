// People outside of the cluster who visit a Service: by a name that stands for every node, as such a name does when nobody
// takes it away from a node that is gone. What they see of a roll-out or of a machine that dies is what users see.
import type { Program } from '../../simulation/host.ts'
import type { Plan } from './plan.ts'

/** What they are about to do: a {@link Plan} as JSON. Without it there is nobody. */
export const planFile = '/etc/visitors.json'

export const visitors: Program = async (host) => {
  const plan = host.disk.readText(planFile)
  if (plan) {
    const { visit } = await host.load(() => import('./visit.ts'))
    visit(host, JSON.parse(plan) as Plan)
  } else host.trace.state({ perSecond: 0 })
  await host.signal().wait()
}
