import { milliValue } from '#workers/apimachinery/quantity.ts'
import type { HorizontalPodAutoscaler } from '#workers/apis/autoscaling/v2-types.ts'

/** The largest ratio of a metric to its target, because the autoscaler follows the metric that asks for the most replicas. */
export function decidingLoad({ spec, status }: Pick<HorizontalPodAutoscaler, 'spec' | 'status'>): number | undefined {
  const ratios = (spec.metrics ?? []).flatMap((metric, index) =>
    (['resource', 'containerResource', 'pods', 'object', 'external'] as const).flatMap((source) => {
      const [target, current] = [metric[source]?.target, status?.currentMetrics?.[index]?.[source]?.current]
      return (['averageUtilization', 'averageValue', 'value'] as const).flatMap((field) =>
        target?.[field] && current?.[field] !== undefined
          ? milliValue(`${current[field]}`) / milliValue(`${target[field]}`)
          : [],
      )
    }),
  )
  const largest = Math.max(...ratios)
  return Number.isFinite(largest) ? largest : undefined
}
