import type { ReactNode } from 'react'
import { classNames } from '#src/ui/class-names.ts'
import type { Label } from '#workers/contract/view-models/service.ts'

type LabelChipProps = {
  readonly label: Label
  /** The number of further labels that it stands for. */
  readonly more?: number
  readonly isMiss?: boolean
}

/** A label that matches looks the same on the Service and on a pod. A long key loses its prefix, then its end, before the value is cut. */
export function LabelChip({ label: { key, value }, more = 0, isMiss = false }: LabelChipProps): ReactNode {
  return (
    <span className={classNames('service-label', isMiss && 'is-miss')}>
      <span className="service-label-text" translate="no">
        <span>{key.replace(/.*\//, '…/')}</span>
        <span>={value}</span>
      </span>
      {more > 0 && <b> +{more}</b>}
    </span>
  )
}
