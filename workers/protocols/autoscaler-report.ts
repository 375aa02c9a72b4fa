// What an autoscaler computed in one sync. The contract's `Autoscaling` describes the fields.
export const autoscalerTopic = 'autoscaler'

export type Hold = 'tolerance' | 'uncertain' | 'max' | 'min' | 'rate' | 'window' | 'no-metrics' | 'zero'

export type Calculation = Partial<Readonly<Record<'resource' | 'usage' | 'target' | 'formula', string>>> &
  Partial<Readonly<Record<'idle' | 'busy' | 'skipped' | 'scalesDownAtMs', number | undefined>>> & {
    readonly isAbove?: boolean
    readonly hold?: Hold | undefined
  }

export type AutoscalerReport = {
  readonly uid: string
  /** Undefined if it cannot read its target. */
  readonly autoscaling: (Calculation & { readonly from: number; readonly to: number }) | undefined
}
