import { memo } from 'react'
import { useText } from '../../../../i18n/text.ts'
import { currentCluster, useCluster } from '../../../../state/cluster-store.ts'
import { useSelection } from '../../../../state/selection.ts'
import { type Grouping, useWorkspace } from '../../../../state/workspace.ts'
import { classNames } from '../../../../ui/class-names.ts'
import { cargoOf, colourOf, type Group, stowCargo } from '../../layout/groups.ts'
import type { Rect } from '../../layout/layout.ts'
import { stableBox } from '../../layout/stable-box.ts'
import { PodTile } from './pod-tile.tsx'
import { ReadyTicks } from './ready-ticks.tsx'
import './pod-area.css'

const nothing: readonly string[] = []

/** The pods of one machine, or of the anchorage (machine ''). `box` is relative to the card that it lies on. */
export const Hold = memo(function Hold(props: {
  readonly machine: string
  readonly box: Rect
  readonly isGhost: boolean
}) {
  const { machine, box } = props
  const places = useCluster((cluster) => cluster.holds.get(machine) ?? nothing)
  const grouping = useWorkspace((workspace) => workspace.grouping)
  const { uids, groups } = cargoOf(currentCluster(), grouping, places)
  const { detail, boxes, bays, nameHeight } = stowCargo(box, { uids, groups })
  return (
    <div className="hold" style={{ left: box.x, top: box.y, width: box.width, height: box.height }}>
      {groups.map((group, index) => {
        const bay = bays[index]
        const uid = uids[groups.slice(0, index).reduce((sum, { count }) => sum + count, 0)] ?? ''
        return (
          bay && <Bay key={group.key} group={group} box={bay} nameHeight={nameHeight} grouping={grouping} uid={uid} />
        )
      })}
      {uids.map((uid, place) => {
        const tile = boxes[place]
        return uid === '' || !tile ? null : (
          <PodTile
            key={uid}
            uid={uid}
            machine={machine}
            box={stableBox(tile)}
            detail={detail}
            grouping={grouping}
            isGhost={props.isGhost}
          />
        )
      })}
      {detail === 'glyph' && (
        <ReadyTicks
          machine={machine}
          hold={box}
          uids={uids}
          boxes={boxes}
          grouping={grouping}
          isGhost={props.isGhost}
        />
      )}
    </div>
  )
})

/** The frame around the pods of a group, with its name. */
function Bay(props: {
  readonly group: Group
  readonly box: Rect
  readonly nameHeight: number
  readonly grouping: Grouping
  /** One of its pods. */
  readonly uid: string
}) {
  const text = useText('diagram')
  const { group, box, nameHeight } = props
  const colour = useCluster((cluster) => colourOf(cluster, props.grouping, cluster.objects.get(props.uid)) ?? 'system')
  const isInShade = useSelection((selection) => selection.group !== undefined && selection.group !== group.key)
  return (
    <div
      className={classNames('bay', isInShade && 'is-dimmed')}
      style={{
        left: box.x,
        top: box.y,
        width: box.width,
        height: box.height,
        ['--owner' as string]: `var(--owner-${colour})`,
      }}
    >
      {nameHeight > 0 && <span style={{ height: nameHeight }}>{group.name || text.grouping.unknown}</span>}
    </div>
  )
}
