// Places the Gateways and Services on the objects card. Names are never shortened: chips wrap, and those that do not fit are counted.
import { isDrawn } from '#lesson/parts.ts'
import { gatewaysPlural } from '#src/state/cluster/gateways.ts'
import { bottom, type Rect, rect, right } from '../geometry.ts'
import type { Layout, SceneSource } from '../model.ts'
import { isSystemObject } from '../pods/groups.ts'
import { textWidth } from '../text-width.ts'

export type ObjectRow = { readonly uid: string; readonly box: Rect }
/** A titled section of the objects card. All boxes are in card coordinates. */
export type ObjectPanel<Row> = { readonly box: Rect; readonly rows: readonly Row[]; readonly hiddenCount: number }

export const titleHeight = 24
export const panelPadding = 6
const gap = 2
/** The dot, the endpoint count and the padding around a name. */
const chipExtra = 38
/** More than any pane has room for. */
const maxChips = 60
/** What is left for the workloads above: a Deployment and the two ReplicaSets of a rollout. */
const minWorkloadsHeight = 96
const chipHeight = 20

/** The Services in `focus` come first if they would not fit otherwise. */
export function serviceRows(
  card: NonNullable<Layout['objects']>,
  source: SceneSource,
  focus: readonly string[] = [],
): ObjectPanel<ObjectRow> {
  const [cardWidth, cardHeight] = [card.width / card.scale, card.height / card.scale]
  if (!isDrawn(card.drawnParts, 'Service')) {
    // An empty box just outside the card leaves all of it to the workloads.
    const box = card.isBelow ? rect(cardWidth + 6, 0, 0, cardHeight) : rect(0, cardHeight + 6, cardWidth, 0)
    return { box, rows: [], hiddenCount: 0 }
  }
  const width = card.isBelow ? Math.round(cardWidth * 0.42) : cardWidth
  const maxHeight = Math.max(
    chipHeight,
    (card.isBelow ? cardHeight : Math.min(cardHeight * 0.48, cardHeight - minWorkloadsHeight)) -
      titleHeight -
      panelPadding,
  )
  const all = [gatewaysPlural, 'services']
    .flatMap((plural) => source.byPlural.get(plural) ?? [])
    .filter((uid) => isDrawn(card.drawnParts, 'kube-system') || !isSystemObject(source.objects.get(uid)))
  const first = all.slice(0, maxChips)
  const own = first.filter((uid) => !isSystemObject(source.objects.get(uid)))
  const chips = (uids: readonly string[], isPacked: boolean): readonly ObjectRow[] =>
    flow(source, uids, width - 2 * panelPadding, isPacked)
  const fits = ({ box }: ObjectRow): boolean => bottom(box) <= maxHeight
  const list = chips(first, false)
  const packed = (leading: readonly string[]): readonly ObjectRow[] =>
    chips([...new Set([...leading, ...own, ...first])], true).filter(fits)
  const usual = first.length <= 4 && list.every(fits) ? list : packed([])
  const wanted = focus.filter((uid) => all.includes(uid))
  const rows = wanted.every((uid) => usual.some((row) => row.uid === uid)) ? usual : packed(wanted)
  const height = card.isBelow
    ? cardHeight
    : titleHeight + panelPadding + Math.max(0, ...rows.map(({ box }) => bottom(box)))
  const box = rect(cardWidth - width, cardHeight - height, width, height)
  return {
    box,
    rows: rows.map((row) => ({
      ...row,
      box: { ...row.box, x: row.box.x + box.x + panelPadding, y: row.box.y + box.y + titleHeight },
    })),
    hiddenCount: all.length - rows.length,
  }
}

function flow(source: SceneSource, uids: readonly string[], width: number, isPacked: boolean): readonly ObjectRow[] {
  let last = rect(0, -gap, width, 0)
  return uids.map((uid) => {
    const object = source.objects.get(uid)
    const extra = chipExtra + (object?.service?.unready.length ? 12 : 0)
    const name = textWidth(object?.name ?? '', 12)
    const own = isPacked ? Math.min(width, name + extra) : width
    const height = 6 + 14 * Math.max(1, Math.ceil(name / (width - extra)))
    last =
      right(last) + gap + own <= width
        ? rect(right(last) + gap, last.y, own, height)
        : rect(0, bottom(last) + gap, own, height)
    return { uid, box: last }
  })
}
