import { planFile } from '../addons/visitors/main.ts'
import type { Plan } from '../addons/visitors/plan.ts'
import type { Cluster } from './cluster.ts'

/**
 * Has people outside visit a Service (`namespace/name`) at its port on the nodes, or at that of its load balancer's address;
 * 0 times a second: they leave.
 */
export function sendVisitors(
  { machines, simulation }: Cluster,
  from: string,
  service: string,
  port: number,
  perSecond: number,
  address?: string,
): void {
  const machine = simulation.machine(from)
  if (!machine?.init?.has('visitors')) throw new Error(`there are no visitors on ${from}`)
  const nodes = [...machines.values()].filter(({ role }) => role === 'worker')
  const addresses = address === undefined ? nodes.map((node) => node.address) : [address]
  const plan: Plan = { service, perSecond, doors: addresses.map((door) => `${door}:${port}`) }
  machine.disk.install(planFile, perSecond > 0 ? JSON.stringify(plan) : '')
  if (machine.on) machine.init?.restart('visitors')
}
