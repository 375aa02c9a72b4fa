import { createContext, type ReactNode, use } from 'react'
import { isDrawn } from '#common/lesson/parts.ts'
import { diagramText } from '#src/i18n/core/diagram.ts'
import { useText } from '#src/i18n/text.ts'
import { currentCluster } from '#src/state/cluster/cluster-store.ts'
import { useProblemMarks } from '#src/state/cluster/problem-marks.ts'
import { useSpotlight } from '#src/state/narration/spotlight.ts'
import { showPanel } from '#src/state/workspace.ts'
import { classNames } from '#src/ui/class-names.ts'
import { bottom, boxStyle } from '../../layout/geometry.ts'
import type { ObjectsCard } from '../../layout/model.ts'
import { objectColumn, titleHeight } from '../../layout/objects/object-column.ts'
import { setUnfolded } from '../../layout/objects/unfolded.ts'
import { focusedObjects, useFocusedObjects } from '../../viewport/focused-objects.ts'
import { MissingRow, ObjectRow, PodsRow } from './object-row.tsx'
import { revealRow, useListScroll } from './use-list-scroll.ts'
import { useRows } from './use-rows.ts'
import './objects.css'

/** The title has room to say where the objects are, or for a word beside its count. */
const minWideWidth = 225

/** A control at the top right of the list. With one, the list has a title. */
export const ObjectListControl = createContext<ReactNode>(null)

/** What the user made, each object on one card with what uses it. */
export function ObjectList({ card }: { readonly card: ObjectsCard }): ReactNode {
  const text = useText(diagramText)
  const control = use(ObjectListControl)
  const systemMark = useProblemMarks((marks) => marks['system'])
  const focus = useFocusedObjects()
  const { blocks, footer, hiddenCount, addOns, lastChange } = useRows((cluster) => objectColumn(card, cluster, focus))
  const isUnfolded = card.scrollTop !== undefined
  const [top, height] = [card.scrollTop ?? 0, card.height / card.scale]
  const head = card.hasTitle ? titleHeight : 0
  const isWide = card.width / card.scale >= minWideWidth
  const allRows = blocks.flatMap(({ rows }) => rows)
  const boxes = allRows.map(({ box }) => box)
  const overflows = isUnfolded && [...boxes, footer].some((box) => box && bottom(box) > height)
  const list = useListScroll(overflows, lastChange)
  // `top` follows the list only once its scrolling rests.
  const turnPage = (): void => {
    const end = (list.current?.scrollTop ?? 0) + height
    list.current?.scrollTo(0, boxes.some(({ y }) => y + 12 > end) ? end - titleHeight - 8 : 0)
  }
  const outOfView = allRows.filter(({ box: { y } }) => y + 12 > top + height || y + 12 < top + titleHeight)
  // A story moves no row. Its subject's owner lights up instead, or the count of the rows that are out of view.
  const lit = focusedObjects([...useSpotlight(({ keys }) => keys)]).map((uid) => {
    const object = currentCluster().objects.get(uid)
    return object?.pod || allRows.some((row) => row.uid === uid) ? uid : object?.owner || uid
  })
  const unseen = outOfView.find(({ uid }) => lit.includes(uid))
  const rest = [
    isUnfolded && hiddenCount > 0 && text.more(hiddenCount),
    systemMark && isDrawn(card.drawnParts, 'kube-system') && text.objects.system,
    ...addOns,
  ]
    .filter(Boolean)
    .join(' · ')
  const toggle = (isUnfolded || hiddenCount > 0) && (
    <button
      type="button"
      className="object-more"
      aria-expanded={isUnfolded}
      onClick={() => setUnfolded(isUnfolded ? undefined : 0)}
    >
      {isUnfolded ? text.less : text.more(hiddenCount)}
    </button>
  )
  return (
    <>
      {card.hasTitle && (
        <div className={classNames('object-title card-label', !isWide && 'is-narrow')} style={{ height: titleHeight }}>
          <strong>{text.objects.title}</strong>
          {outOfView.length === 0 && isWide && <span className="object-store card-note">{text.objects.stored}</span>}
          {outOfView.length > 0 && (
            <button
              type="button"
              className="object-more"
              aria-label={text.more(outOfView.length)}
              data-spotlit={unseen && true}
              onClick={() => (unseen ? revealRow(`object:${unseen.uid}`) : turnPage())}
            >
              {isWide ? text.more(outOfView.length) : `+${outOfView.length}`}
            </button>
          )}
          {control}
        </div>
      )}
      <div
        ref={list}
        className={classNames('object-rows', overflows && 'nowheel nopan')}
        style={{ height: height - head }}
      >
        {/* Boxes are in the card's coordinates, which start above the title. */}
        <div style={{ position: 'relative', top: -head }}>
          {blocks.map(({ key, box, rows, isHeading }) => (
            <div key={key} className={isHeading ? 'object-heading' : 'object-group'} style={boxStyle(box)}>
              {rows.map((row) => {
                if (row.uid !== '') return <ObjectRow key={row.uid} row={row} isLit={lit.includes(row.uid)} />
                if (row.podsOf) return <PodsRow key="pods" row={row} />
                if (!isHeading) return <MissingRow key={`${row.kind}/${row.name}`} row={row} />
                return (
                  <p key={key} className="object-row card-label">
                    {row.name || text.objects.clusterWide}
                  </p>
                )
              })}
            </div>
          ))}
          {footer && (
            <div className="object-footer card-label" style={boxStyle(footer)}>
              {!card.hasTitle && toggle}
              {rest && (
                <button
                  type="button"
                  className="object-more"
                  tabIndex={-1}
                  data-tooltip={text.objects.listAll}
                  onClick={() => showPanel('right', 'objects')}
                >
                  {systemMark && <span className="is-unmet">{systemMark}: </span>}
                  {rest}
                </button>
              )}
            </div>
          )}
        </div>
      </div>
    </>
  )
}
