import type { ReactNode } from 'react'
import { workloadText } from '#src/i18n/bundled/views/workload.ts'
import { useText } from '#src/i18n/text.ts'
import { classNames } from '#src/ui/class-names.ts'
import type { WorkloadNode } from '#workers/contract/view-models/workload.ts'
import type { PodSize } from '../kit/pod-tile.tsx'
import { Status } from '../kit/status.tsx'
import { useTarget } from '../kit/use-target.ts'

type NodeFrameProps = {
  readonly node: WorkloadNode
  readonly podSize: PodSize
  readonly children: readonly ReactNode[]
}

/** A node around the workload's pods that it runs. */
export function NodeFrame({ node: { uid, name, isCordoned }, podSize, children }: NodeFrameProps): ReactNode {
  const text = useText(workloadText)
  return (
    <div className={classNames('workload-node', isCordoned && 'is-cordoned', children.length === 0 && 'is-vacant')}>
      <button type="button" title={name} {...useTarget({ type: 'object', uid })}>
        <strong>{name}</strong>{' '}
        {isCordoned && (
          <Status tone="waiting" sign={cordonSign}>
            {text.cordoned}
          </Status>
        )}
      </button>
      {children.length > 0 && <div className={`workload-pods is-${podSize}`}>{children}</div>}
    </div>
  )
}

const cordonSign = 'M8 3a5 5 0 1 0 0 10A5 5 0 0 0 8 3M4.5 4.5l7 7'
