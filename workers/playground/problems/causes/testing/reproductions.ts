// The least that it takes to meet each cause. The type requires one for every row of the table.
import { metricsStandIn } from '../../stand-ins.ts'
import type { CauseName } from '../table.ts'

type Reproduction = {
  /** Runs on the simulated laptop of an empty cluster. */
  readonly script: string
  /** Virtual time until the evidence exists. */
  readonly seconds: number
}

const autoscaled = 'kubectl create deployment web --image=nginx:1.27 && kubectl autoscale deployment web --max=3'

export const reproductions: Readonly<Record<CauseName, Reproduction>> = {
  'no-metrics': { script: autoscaled, seconds: 30 },
  'no-request': { script: `${metricsStandIn()} && ${autoscaled}`, seconds: 120 },
}
