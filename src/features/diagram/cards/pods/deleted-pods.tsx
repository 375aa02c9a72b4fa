import type { ReactNode } from 'react'
import { diagramText } from '#src/i18n/core/diagram.ts'
import { useText } from '#src/i18n/text.ts'
import { useCan } from '#src/state/mode/use-can.ts'
import { boxStyle, type Rect } from '../../layout/geometry.ts'
import { tileName, withEllipsis } from '../../layout/pods/tile-name.ts'
import { useRows } from '../objects/use-rows.ts'
import { PodFigure } from './pod-figure.tsx'

/** The outlines of the pods that the last change removed from a machine. They take only slots that no pod needs. */
export function DeletedPods({
  machine,
  slots,
}: {
  readonly machine: string
  readonly slots: readonly Rect[]
}): ReactNode {
  const text = useText(diagramText)
  const pods = useRows(({ deletedPods, holdOf }) =>
    deletedPods.filter((pod) => pod.machine === machine && !holdOf.has(pod.uid)),
  )
  if (!useCan('seeCauses')) return null
  return pods.map(({ uid, name }, at) => {
    const box = slots[at]
    const [stem, ending] = tileName(name, '', name, false)
    return (
      box && (
        <div key={uid} className="cargo is-deleted" style={boxStyle(box)} translate="no">
          <PodFigure
            pod={{ noun: text.nouns.pod, containers: [], isAbsent: true, state: { tone: 'ended', word: '' } }}
            name={[stem, withEllipsis(name, stem, ending, box.width - 12)]}
            size={box}
            note={text.deleted}
          />
        </div>
      )
    )
  })
}
