// What the Problems list asks for when one of its buttons is pressed.
import type { NodePlan } from '../../contract/report.ts'
import type { TopologyMachine } from '../../contract/topology.ts'
import { findProblems } from '../problems/find-problems.ts'
import type { ViewContext } from '../views/view-context.ts'
import { describedCluster } from './described-cluster.ts'
import { draftCluster } from './draft-cluster.ts'
import { planPools } from './node-pools.ts'

export function draftClusterDescription(context: ViewContext, machines: readonly TopologyMachine[]): string {
  return draftCluster(context, machines, findProblems(context))
}

export function planDescribedNodes(context: ViewContext, machines: readonly TopologyMachine[]): NodePlan {
  return planPools(machines, describedCluster(context)?.value.nodePools ?? [], 'replace')
}
