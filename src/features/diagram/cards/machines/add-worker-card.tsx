import { Plus } from 'lucide-react'
import type { ReactNode } from 'react'
import { commonText } from '#src/i18n/core/common.ts'
import { useText } from '#src/i18n/text.ts'
import { showRejection } from '#src/state/storage/page-problems.ts'
import { bottom, rect, right } from '../../layout/geometry.ts'
import type { Layout } from '../../layout/model.ts'
import type { Card } from '../../viewport/surface.ts'
import './add-worker-card.css'

/** A button after the last ship. In a full row it stands above the bow, so the ships keep their size. */
export function addWorkerCards({ machines, workerBounds, objects, bounds, scale }: Layout): readonly Card[] {
  const size = 24 * scale
  const last = [...machines.values()].findLast(({ role }) => role === 'worker') ?? { ...workerBounds, x: right(bounds) }
  const limit = objects && !objects.isBelow && !objects.isAshore ? objects.x - 8 * scale : right(bounds)
  const isBeside = right(last) + 1.5 * size < limit
  const box = isBeside
    ? rect(right(last) + size / 2, bottom(last) - 1.25 * size, size, size)
    : rect(limit - size - 3 * scale, workerBounds.y - (objects?.isAshore ? 0.1 : 0.7) * size, size, size)
  return [{ id: 'add-worker', box, content: <AddWorkerButton /> }]
}

function AddWorkerButton(): ReactNode {
  const text = useText(commonText)
  const add = (): void => {
    import('#src/actions/add-worker.ts')
      .then(({ addWorker }) => addWorker())
      .catch((error: Error) => showRejection(error.message))
  }
  return (
    <button
      type="button"
      className="add-worker"
      aria-label={text.addWorker}
      data-tooltip={text.addWorker}
      onClick={add}
    >
      <Plus aria-hidden="true" />
    </button>
  )
}
