// One card with what is on it, at its edge and below it.
//
//   name ≈
//   Deployment        :80      a tall card's second line
//   w1 w2  ⛁ on w2
//   └────── cause ──┘
//     selects ··· Service      an unfolded card's objects

import type { Box } from '#common/drawing/drawing.ts'
import { cardPadding, tagWidth } from '#common/drawing/kit/card-metrics.ts'
import { bottomOf, centerOf, type Layout, type Placed, type PlacedLine, rightOf } from '#common/drawing/scene/layout.ts'
import type { Group, Note, ObjectElement } from '#common/drawing/scene/scene.ts'
import { textWidth, truncate } from '#common/drawing/text-width.ts'
import { appText } from '#src/i18n/explain/views/app.ts'
import { requestCostText } from '#src/i18n/explain/views/request-cost.ts'
import type { SceneContext } from '../kit/scene-picture.ts'
import { type CardObject, cardObjects, objectElement, replicaSetsOf } from './card-objects.ts'
import { badgeOverhang, type CardForm, hasRows, rowHeight, rowIndent, tagHeight } from './card-size.ts'
import type { CardStatus } from './card-status.ts'
import type { DrawnCard } from './drawn-cards.ts'
import { inRow, podCells, rowWidth } from './pod-cells.ts'

export type Parts = Pick<Layout, 'elements' | 'lines'>

export type CardInput = {
  readonly card: DrawnCard
  readonly box: Box
  readonly form: CardForm
  readonly status: CardStatus | undefined
  readonly shortName: (node: string) => string
}

/** The first element is the card itself. */
export function layOutCard(input: CardInput, context: SceneContext): Parts {
  const { card, box, form, status, shortName } = input
  const group = cardElement(card, status, context)
  const inner = { x: box.x + cardPadding, width: box.width - 2 * cardPadding, height: tagHeight }
  const lowest = { ...inner, y: bottomOf(box) - tagHeight - (form === 'compact' ? 3 : 5), height: tagHeight - 1 }
  const objects = cardObjects(card, context)
  const [kind = '', ...details] = linesOf(card, context)
  const cells = podCells(card, lowest, shortName, context)
  const rows = hasRows(card, form) ? objectRows(group, box, objects, context) : { elements: [], lines: [] }
  const second = { ...inner, y: box.y + 22 }
  const count = countOf(card, context)
  const costs = costsOf(card, context)
  const captions = costs.length > 0 ? costs : [...(count ? [`${kind} · ${count}`] : []), kind]
  const service =
    form === 'tall' ? serviceTag(card, objects, second, textWidth(captions.at(-1) ?? '', { size: 12 })) : []
  const plain = form !== 'compact' ? details : card.type === 'service' ? [kind] : [...details, kind]
  const elements = [
    { element: group, box },
    ...(form === 'compact'
      ? []
      : fittedNote(`${card.id}/kind`, captions, {
          ...second,
          width: second.width - (service[0]?.box.width ?? 0),
        })),
    ...service,
    ...(cells.length > 0
      ? cells
      : fittedNote(`${card.id}/detail`, plain.filter(Boolean), { ...lowest, y: lowest.y - 1, height: tagHeight })),
    ...rows.elements,
  ]
  const edge = {
    x: box.x + (rows.lines.length > 0 ? 28 : -4),
    y: bottomOf(box) + badgeOverhang - tagHeight + 1,
    height: tagHeight - 1,
  }
  const marks = edgeTags(input, objects, elements, { ...edge, width: rightOf(box) + 4 - edge.x }, context)
  return {
    elements: [...elements.filter(({ element }) => marks.every((one) => one.element.id !== element.id)), ...marks],
    lines: rows.lines,
  }
}

function cardElement(card: DrawnCard, status: CardStatus | undefined, context: SceneContext): Group {
  const text = context.text(appText)
  const { id, type, object, folded } = card
  const isStandIn = card.pods.some(({ actual }) => actual?.some((one) => one.isStandIn))
  return {
    type: 'group',
    id,
    card: folded ? 'folded' : type === 'host' ? 'outside' : type === 'custom' || type === 'release' ? 'object' : 'pods',
    noun: type === 'release' ? text.release : type === 'host' ? text.host : object.kind,
    name: card.name,
    isStandIn,
    facts: [
      countOf(card, context),
      ...(folded?.map(({ name }) => name) ?? card.details),
      costsOf(card, context)[0],
      isStandIn && context.podWords.nouns.standIn,
      card.callers > 0 && text.callers(card.callers),
      ...card.marks.map(
        ({ number, problem }) => `${text.problem(number)}: ${problem.title[context.language].replaceAll('`', '')}`,
      ),
      ...card.effects.map(text.affected),
    ].flatMap((fact) => fact || []),
    ...(status?.isCause && !status.object && { state: { health: status.health, word: status.words.at(-1) ?? '' } }),
    ...(object.uid ? { target: { type: 'object', uid: object.uid } } : { isAbsent: !folded && type !== 'host' }),
  }
}

/** The assumed cost of a request, in full and briefly. */
function costsOf({ assumedCpuMs }: DrawnCard, context: SceneContext): string[] {
  const { assumes, assumesBriefly } = context.text(requestCostText)
  return assumedCpuMs === undefined ? [] : [assumes(assumedCpuMs), assumesBriefly(assumedCpuMs)]
}

function countOf({ object, replicas }: DrawnCard, context: SceneContext): string | undefined {
  const text = context.text(appText)
  return replicas && (object.kind === 'Job' ? text.completed : text.ready)(replicas.ready, replicas.desired)
}

/** Its kind, and then what stands in the place of pods. */
function linesOf(card: DrawnCard, context: SceneContext): string[] {
  const text = context.text(appText)
  const { type, folded, caption, details } = card
  if (folded) return [card.object.kind, text.workloads(folded.filter((one) => one.type === 'workload').length)]
  if (type === 'service')
    return [caption, details.length > 0 && caption === 'Service' ? text.port(details.join(', ')) : (details[0] ?? '')]
  return [type === 'release' ? text.release : type === 'host' ? text.outside : caption, ...details]
}

/** The first of `texts` that fits whole, or else the last one shortened. */
export function fittedNote(id: string, texts: readonly string[], box: Box, more: Partial<Note> = {}): Placed[] {
  const font = { size: 12, isBold: more.isStrong === true }
  const name = texts.find((one) => textWidth(one, font) <= box.width) ?? truncate(texts.at(-1) ?? '', box.width, font)
  const width = Math.min(box.width, Math.ceil(textWidth(name, font)) + 1)
  return name ? [{ element: { type: 'note', id, noun: '', name, ...more }, box: { ...box, width } }] : []
}

function serviceTag(card: DrawnCard, objects: readonly CardObject[], line: Box, taken: number): Placed[] {
  const [service, port] = [objects[0]?.element, card.services[0]?.ports[0]?.split(' ')[0]]
  if (service?.kind !== 'Service') return []
  const element = [port ? `:${port}` : '', '']
    .map((tag) => ({ ...service, tag }))
    .find((one) => tagWidth(one) <= line.width - taken - 4)
  return element ? inRow([element], { ...line, x: rightOf(line) - tagWidth(element) }) : []
}

function objectRows(group: Group, box: Box, objects: readonly CardObject[], context: SceneContext): Parts {
  const { verbs } = context.text(appText)
  const rows = objects.map(({ element, verb }, at) => {
    const width = Math.min(tagWidth(element), box.width - rowIndent)
    const own = {
      x: box.x + rowIndent,
      y: bottomOf(box) + badgeOverhang + 3 + at * rowHeight,
      width,
      height: rowHeight - 4,
    }
    const isIncoming = verb === 'selects' || verb === 'scales'
    const [x, y] = [box.x + (isIncoming ? 18 : 9), centerOf(own).y + 4]
    const points = [
      { x, y: bottomOf(box) },
      { x, y },
      { x: own.x, y },
    ]
    const line: PlacedLine = {
      line: {
        type: 'reference',
        label: verbs[verb],
        ...(isIncoming ? { from: element, to: group } : { from: group, to: element }),
      },
      points: isIncoming ? points.reverse() : points,
      label: { x: box.x + 48, y: y + 1, side: 'above', width: 54 },
    }
    return { placed: { element, box: own }, line }
  })
  return { elements: rows.map(({ placed }) => placed), lines: rows.map(({ line }) => line) }
}

/** The status, and the objects that a step names and that are not drawn yet. They end at the right of `edge`. */
export function edgeTags(
  { card, status }: Pick<CardInput, 'card' | 'status'>,
  objects: readonly CardObject[],
  drawn: readonly Placed[],
  edge: Box,
  context: SceneContext,
): Placed[] {
  const isDrawn = ({ id }: ObjectElement): boolean => drawn.some(({ element }) => element.id === id)
  const subjects = [...objects.map(({ element }) => element), ...replicaSetsOf(card, context)].filter(
    (one) => one.target?.type === 'object' && context.subjects.includes(`object:${one.target.uid}`) && !isDrawn(one),
  )
  const culprit = status?.object && objectElement(card, status.object, context)
  const badge = (name: string): Note | ObjectElement =>
    culprit && !drawn.some(({ element, box }) => element.id === culprit.id && box.y > edge.y)
      ? { ...culprit, tag: name }
      : {
          type: 'note',
          id: `${card.id}/status`,
          noun: '',
          name,
          isBadge: true,
          health: status?.health,
          isStrong: status?.isCause === true,
        }
  const idle = card.callers > 0 && !status ? [context.text(appText).callers(card.callers)] : []
  const words = status?.words ?? idle
  const others = subjects.filter(({ id }) => id !== culprit?.id)
  const forms = [others, others.map((one) => ({ ...one, tag: '' })), []].flatMap((some) =>
    words.length > 0 ? words.map((word) => [...some, badge(word)]) : [some],
  )
  const tags = forms.find((form) => rowWidth(form) <= edge.width) ?? forms.at(-1) ?? []
  const x = Math.max(
    edge.x,
    rightOf(edge) - rowWidth(tags) - Math.min(10, Math.max(0, edge.width - rowWidth(tags)) / 2),
  )
  return inRow(tags, { ...edge, x: Math.round(x) }).map(({ element, box }) => ({
    element,
    box: { ...box, width: Math.min(box.width, edge.width) },
  }))
}
