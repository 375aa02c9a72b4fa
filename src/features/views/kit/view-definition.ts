import type { ComponentType } from 'react'
import type { ActionContext } from '#src/actions/table/actions-of.ts'
import type { ChartModel } from '#workers/contract/chart.ts'
import type { Problem } from '#workers/contract/problems.ts'
import type { Report } from '#workers/contract/report.ts'
import type { Target } from '#workers/contract/target.ts'
import type { TrafficModel } from '#workers/contract/traffic.ts'
import type { ViewModels, ViewResult, ViewType } from '#workers/contract/view-models/view-result.ts'

/**
 * All that a view may draw from. It reads no cluster store, because Compare shows the same component for another branch.
 */
export type ViewProps<Type extends ViewType> = {
  readonly model: ViewModels[Type]
  /** The virtual time of the model. */
  readonly atMs: number
  readonly traffic: TrafficModel | undefined
  readonly chart?: ChartModel | undefined
  readonly problems?: readonly Problem[] | undefined
  readonly report?: Report | undefined
}

export type ViewDefinition<Type extends ViewType> = {
  /** The picture. It is rendered inside a `Stage`. */
  readonly Body: ComponentType<ViewProps<Type>>
  /** The chart takes the pane, and `Body` only a line above it. */
  readonly isChart?: true
  /** What can be shown while the subject does not exist. */
  readonly Placeholder?: ComponentType<{ readonly result: ViewResult }>
  /** Shown in the header. */
  readonly Summary?: ComponentType<ViewProps<Type>>
  /** What the bar acts on while nothing is selected, if that is not the view's object. */
  readonly subjectOf?: (model: ViewModels[Type]) => Target
  /** What the model adds to the actions of the elements that it draws, by `targetKey`. */
  readonly contextsOf?: (model: ViewModels[Type]) => Readonly<Record<string, ActionContext>>
}
