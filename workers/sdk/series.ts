import { chartColumns } from '#common/states/chart-columns.ts'
import { resultSentence } from '#common/wording/results.ts'
import type { Playground } from '../playground/playground.ts'
import type { Series } from './api.ts'
import { invalid } from './invalid-argument.ts'

export async function seriesOf(playground: Playground, name: string): Promise<Series> {
  const { content, chart } = await playground.view({ type: 'charts', subject: String(name) })
  if (!content) return invalid('name', 'NAME or NAMESPACE/NAME of a workload, a Service, a pod or a node', name)
  if (!chart) return { stepMs: 1000, values: { timeMs: [] }, results: [] }
  return {
    stepMs: chart.stepMs,
    values: chartColumns(chart),
    results: chart.results.map((result) => {
      const { actions: _actions, losses: _losses, ...numbers } = result
      return { ...numbers, text: resultSentence(result).en }
    }),
  }
}
