/** What an autoscaler computed in its latest sync, from the metric that asked for the most replicas. */
export type Autoscaling = {
  readonly from: number
  readonly to: number
  readonly resource?: string
  /** Of the pods that are ready and measured, as `68%` or `120m`. */
  readonly usage?: string
  readonly target?: string
  /** Usage exceeds the target by more than the tolerance. */
  readonly isAbove?: boolean
  /** `ceil(4 × 68% / 30%) = 10`. Its numbers include the pods that count as `idle` or `busy`. */
  readonly formula?: string
  /** Pods that are unready or lack metrics count as idle when it scales up. */
  readonly idle?: number | undefined
  /** When it scales down, pods without metrics count as busy, and unready ones are skipped. */
  readonly busy?: number | undefined
  readonly skipped?: number | undefined
  /** Why `to` is not the formula's result. With `uncertain`, the pods that count as idle or busy turned it around. */
  readonly hold?: 'tolerance' | 'uncertain' | 'max' | 'min' | 'rate' | 'window' | 'no-metrics' | 'zero' | undefined
  /** The first sync that the stabilization window lets scale down, if usage stays low. */
  readonly scalesDownAtMs?: number | undefined
}
