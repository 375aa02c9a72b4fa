import type { MachineReport } from '#workers/cluster/explain/report-machines.ts'
import type { ViewContext } from '../view-context.ts'

/** By machine, its routes through a gateway other than the default route, as `ip route` begins them. */
export function nodeRoutes({ viewState }: ViewContext): Record<string, readonly string[]> {
  const byMachine: Record<string, readonly string[]> = {}
  for (const [machine, report] of viewState.reports) {
    const { routes } = report as MachineReport
    if (routes)
      byMachine[machine] = routes.flatMap(({ to, via }) => (via && to !== '0.0.0.0/0' ? `${to} via ${via}` : []))
  }
  return byMachine
}
