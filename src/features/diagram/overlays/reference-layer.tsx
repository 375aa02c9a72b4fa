import type { ReactNode } from 'react'
import { useSelection } from '#src/state/views/selection.ts'
import { useRows } from '../cards/objects/use-rows.ts'
import type { Layout } from '../layout/model.ts'
import { referenceLines } from '../layout/wires/reference-lines.ts'
import { useFocusedObjects } from '../viewport/focused-objects.ts'

/** The references of what is pointed at, or else of the subjects. The Inspector has them as text. */
export function ReferenceLayer({ layout }: { readonly layout: Layout }): ReactNode {
  const focus = useFocusedObjects()
  const pointed = useSelection((selection) => selection.pointed)
  const lines = useRows((cluster) => referenceLines(layout, cluster, pointed ? [pointed] : focus, focus))
  return (
    lines.length > 0 && (
      <svg className="reference-lines" width={layout.bounds.width} height={layout.bounds.height} aria-hidden="true">
        <path d={lines.join('')} strokeWidth={2 * layout.scale} />
      </svg>
    )
  )
}
