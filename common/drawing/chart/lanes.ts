// The content of a chart: lanes on one time axis, already in the reader's words.
import type { Values } from '#workers/contract/chart.ts'
import type { ChartStyle, Health } from '../scene/scene.ts'

export type Layer = {
  readonly style: ChartStyle
  readonly values: Values
  /** Makes it an area down to these values. Any other layer is a line. */
  readonly base?: Values | 0
  /** Stands where it ends. */
  readonly label?: string | undefined
  /** It is left out while it is far above the others, which it would flatten. */
  readonly isOptional?: boolean
}

/** A moment or a span, with its reason. Those that come first get the room. */
export type Annotation = {
  readonly type: 'action' | 'decision' | 'failure' | 'wait'
  readonly atMs: number
  readonly untilMs?: number
  /** The first that fits is drawn. */
  readonly texts: readonly string[]
}

export type Lane = {
  readonly title: string
  /** The value at the cursor, and a remark on it. */
  readonly reading: string
  readonly remark?: string | undefined
  readonly health?: Health | undefined
  /** Gives a value its unit. */
  readonly format: (value: number) => string
  /** The axis reaches at least this far, and ends at a round number of `unit`. */
  readonly minTop: number
  readonly unit?: number
  /** In painting order. */
  readonly layers: readonly Layer[]
  /** The values by which runs are compared. */
  readonly main: Values
  /** Those of other runs. They may go on after this one. */
  readonly others?: readonly { readonly label: string; readonly values: Values }[]
  readonly annotations: readonly Annotation[]
}

export type ChartContent = {
  readonly name: string
  /** The same content in sentences. */
  readonly facts: readonly string[]
  readonly hue: number | undefined
  readonly fromMs: number
  readonly untilMs: number
  readonly toMs: number
  readonly stepMs: number
  readonly lanes: readonly Lane[]
  /** The user's, above all lanes. */
  readonly actions: readonly Annotation[]
  readonly timeText: (atMs: number) => string
}
