// Stacks a chart's lanes. Each has a row for its annotations above its plot. Every axis starts at zero, and ends at a round number.
import { scaleLinear } from 'd3-scale'
import { area, curveStepAfter, line } from 'd3-shape'
import type { Values } from '#workers/contract/chart.ts'
import type { Layout, Size } from '../scene/layout.ts'
import type { Chart, ChartStyle } from '../scene/scene.ts'
import { textWidth } from '../text-width.ts'
import { LabelRow } from './label-row.ts'
import type { Annotation, ChartContent, Lane } from './lanes.ts'

/** `plot` is where the time axis lies. */
export type ChartLayout = Layout & { readonly plot: { readonly left: number; readonly right: number } }

type Frame = {
  readonly content: ChartContent
  readonly paths: Chart['paths'][number][]
  readonly words: Chart['words'][number][]
  readonly xOf: (atMs: number) => number
  readonly left: number
  readonly right: number
  readonly width: number
  readonly isNarrow: boolean
}

const rowHeight = 16
const note = { size: 12 }
const strong = { size: 12, isBold: true }
const tickSeconds = [5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600]
const minTickGap = 64
const maxLaneHeight = 150
const narrowWidth = 560

/** The height that a lane needs, and that of the rows above and below the lanes. A narrow lane has its title above it. */
export function chartHeights(width: number): { readonly lane: number; readonly frame: number } {
  return { lane: (width < narrowWidth ? 2 : 1) * rowHeight + 24, frame: 2 * rowHeight + 2 }
}

/** In a pane that is too low for one lane, only its plot is drawn. */
export function layOutChart(content: ChartContent, pane: Size): ChartLayout {
  const { width } = pane
  const { lanes, fromMs, toMs } = content
  const least = chartHeights(width)
  const isBare = pane.height < least.lane + least.frame
  const isNarrow = width < narrowWidth
  const [left, right] = isBare ? [0, width] : isNarrow ? [50, width - 76] : [150, width - 100]
  const xOf = scaleLinear([fromMs, toMs], [left, right]).clamp(true)
  const frame: Frame = { content, paths: [], words: [], xOf, left, right, width, isNarrow }
  const laneHeight = Math.floor(Math.min(maxLaneHeight, (pane.height - least.frame) / Math.max(1, lanes.length)))
  const height = isBare ? pane.height : least.frame + lanes.length * laneHeight
  if (isBare) {
    if (lanes[0]) plotLayers(frame, lanes[0], 1, height - 1)
  } else {
    const bottom = rowHeight + lanes.length * laneHeight
    for (const [index, lane] of lanes.entries()) layOutLane(frame, lane, rowHeight + index * laneHeight, laneHeight)
    annotate(frame, content.actions, rowHeight / 2)
    layOutTimeAxis(frame, bottom)
  }
  const { name, facts, hue } = content
  const element: Chart = {
    type: 'chart',
    id: 'chart',
    noun: '',
    name,
    facts,
    hue,
    paths: frame.paths,
    words: frame.words,
  }
  return {
    width,
    height,
    elements: [{ element, box: { x: 0, y: 0, width, height } }],
    lines: [],
    plot: { left, right },
  }
}

function layOutLane(frame: Frame, lane: Lane, y: number, height: number): void {
  const { words, left, right, isNarrow } = frame
  const { title, reading, remark = '', health } = lane
  const [top, bottom] = [y + (isNarrow ? 2 : 1) * rowHeight + 2, y + height]
  const { max, ends, patches } = plotLayers(frame, lane, top, bottom)
  frame.paths.unshift({ style: 'grid', d: `M${left} ${top}H${right}` })
  words.push({ x: left - 5, y: top + 4, text: lane.format(max), anchor: 'end' })
  if (bottom - top >= 30) words.push({ x: left - 5, y: bottom - 5, text: '0', anchor: 'end' })
  if (isNarrow) {
    const readingX = 16 + textWidth(title, strong)
    const remarkX = readingX + 8 + textWidth(reading, strong)
    words.push({ x: 8, y: y + 11, text: title, font: 'word' }, { x: readingX, y: y + 11, text: reading, font: 'word' })
    words.push({ x: remarkX, y: y + 11, text: remark, health })
  } else {
    const hasRemark = height >= 54
    const firstY = Math.max(y + 10, (top + bottom) / 2 - (hasRemark ? 17 : 12))
    const maxWidth = left - 58
    words.push({ x: 12, y: firstY, text: title, maxWidth })
    words.push({ x: 12, y: firstY + 17, text: reading, font: 'name', health: hasRemark ? undefined : health, maxWidth })
    if (hasRemark) words.push({ x: 12, y: firstY + 34, text: remark, font: 'word', health, maxWidth: left - 30 })
  }
  plotOthers(frame, lane, scaleLinear([0, max], [bottom, top]))
  labelEnds(frame, ends, top, bottom)
  labelPatches(frame, patches)
  annotate(frame, lane.annotations, top - 2 - rowHeight / 2)
}

type Run = { readonly from: number; readonly to: number; readonly top: number; readonly bottom: number }
/** An area that ends before the data does. */
type Patch = Run & { readonly text: string }
type End = { readonly y: number; readonly text: string }

/** Returns the top of the axis, and the labels of the layers that reach the last step. */
function plotLayers(
  { content, paths, xOf, left, right }: Frame,
  lane: Lane,
  top: number,
  bottom: number,
): { max: number; ends: End[]; patches: Patch[] } {
  const { fromMs, untilMs, stepMs } = content
  const peakOf = (layers: Lane['layers']): number =>
    Math.max(lane.minTop, ...layers.flatMap(({ values }) => values.map(Number)))
  const usual = peakOf(lane.layers.filter(({ isOptional }) => !isOptional))
  const layers = lane.layers.filter((layer) => !layer.isOptional || peakOf([layer]) <= 2.5 * usual)
  const { unit = 1 } = lane
  const max =
    unit *
    (scaleLinear([0, peakOf(layers) / unit], [0, 1])
      .nice(4)
      .domain()[1] ?? 1)
  const yOf = scaleLinear([0, max], [bottom, top])
  const ends: End[] = []
  const patches: Patch[] = []
  paths.push({ style: 'axis', d: `M${left} ${bottom}H${right}` })
  for (const { atMs } of content.actions) paths.push({ style: 'guide', d: `M${xOf(atMs)} ${top}V${bottom}` })
  for (const { style, values, base, label } of layers) {
    const baseAt = (step: number): number => (base ? (base[step] ?? 0) : 0)
    const points = cornersOf(values, base).map(({ step, edge }) => ({
      x: xOf(Math.min(untilMs, fromMs + edge * stepMs)),
      value: values[step] ?? null,
      low: baseAt(step),
    }))
    type Corner = (typeof points)[number]
    const isDefined = ({ value }: Corner): boolean => value !== null
    // The smallest share of failures must still show.
    const minHeight = style === 'failed' ? 3 : 0
    const topOf = ({ value, low }: Corner): number =>
      Math.min(yOf(value ?? 0), yOf(low) - (value === low ? 0 : minHeight))
    const shape =
      base === undefined
        ? line<Corner>(({ x }) => x, topOf)
        : area<Corner>(
            ({ x }) => x,
            ({ low }) => yOf(low),
            topOf,
          )
    const d = shape.defined(isDefined).curve(curveStepAfter).digits(1)(points)
    if (d) paths.push({ style, d })
    const last = points.at(-1)
    if (label && last && isDefined(last) && (base === undefined || (last.value ?? 0) > last.low))
      ends.push({ y: base === undefined ? topOf(last) : (topOf(last) + yOf(last.low)) / 2, text: label })
    else if (label && base !== undefined) {
      const boxes = points.slice(0, -1).map((point, index) => ({
        from: point.x,
        to: points[index + 1]?.x ?? 0,
        top: topOf(point),
        bottom: yOf(point.low),
      }))
      patches.push(...largestRun(boxes).map((run) => ({ ...run, text: label })))
    }
  }
  return { max, ends, patches }
}

/** Each is labeled where it is farthest from every other curve, and not at all if it never leaves them. */
function plotOthers(
  { content, paths, words, xOf }: Frame,
  { main, others = [] }: Lane,
  yOf: (value: number) => number,
): void {
  const xAt = (step: number): number => xOf(content.fromMs + step * content.stepMs)
  for (const { label, values } of others) {
    const shape = line<{ step: number; edge: number }>(
      ({ edge }) => xAt(edge),
      ({ step }) => yOf(values[step] ?? 0),
    )
    const d = shape
      .defined(({ step }) => values[step] !== null)
      .curve(curveStepAfter)
      .digits(1)(cornersOf(values, undefined))
    if (d) paths.push({ style: 'other-run', d })
    const rest = [main, ...others.map((one) => one.values).filter((one) => one !== values)]
    const gaps = values.map((value, step) =>
      value === null
        ? 0
        : Math.min(
            ...rest.map((one) => Math.abs(yOf(value) - yOf(one[step] ?? one.findLast((last) => last !== null) ?? 0))),
          ),
    )
    const widest = Math.max(...gaps)
    const steps = [...gaps.keys()].filter((step) => gaps[step] === widest)
    const step = steps[Math.floor(steps.length / 2)] ?? 0
    const place = { x: xAt(step + 0.5), y: yOf(values[step] ?? 0) - 7 }
    if (widest >= 6) words.push({ ...place, text: label, anchor: 'middle', isOnArea: true })
  }
}

/** The steps at which a curve changes, and the right edge of each step before a gap or the end. */
function cornersOf(values: Values, base: Values | 0 | undefined): { readonly step: number; readonly edge: number }[] {
  return values.flatMap((value, step) => {
    const isSame = step > 0 && value === values[step - 1] && (!base || base[step] === base[step - 1])
    const isLast = value !== null && (values[step + 1] ?? null) === null
    return [...(isSame ? [] : [{ step, edge: step }]), ...(isLast ? [{ step, edge: step + 1 }] : [])]
  })
}

/** Later layers get the room. Labels move apart by no more than they must. */
function labelEnds({ content, words, xOf, width }: Frame, ends: readonly End[], top: number, bottom: number): void {
  const pitch = 13
  const x = xOf(content.untilMs) + 5
  const shown = ends.slice(-Math.floor((bottom - top + 4) / pitch)).sort((a, b) => a.y - b.y)
  let y = top - pitch + 4
  for (const [index, end] of shown.entries()) {
    y = Math.min(Math.max(end.y, y + pitch), bottom - 6 - (shown.length - 1 - index) * pitch)
    words.push({ x, y, text: end.text, maxWidth: width - x - 2 })
  }
}

/** The largest rectangle within boxes that stand side by side, if a label fits into its height. */
function largestRun(boxes: readonly Run[]): Run[] {
  const areaOf = ({ from, to, top, bottom }: Run): number => (to - from) * (bottom - top)
  let best: Run | undefined
  for (const [start, first] of boxes.entries()) {
    let run = { ...first, to: first.from }
    for (const { to, top, bottom } of boxes.slice(start)) {
      run = { from: run.from, to, top: Math.max(run.top, top), bottom: Math.min(run.bottom, bottom) }
      if (run.bottom - run.top < 9) break
      if (!best || areaOf(run) > areaOf(best)) best = run
    }
  }
  return best ? [best] : []
}

/** A label stands in its area, or begins there and reaches beyond it. */
function labelPatches({ content, words, xOf, left }: Frame, patches: readonly Patch[]): void {
  const row = new LabelRow(left, xOf(content.untilMs))
  for (const { from, to, top, bottom, text } of [...patches].sort((a, b) => a.to - a.from - (b.to - b.from))) {
    const label = row.place([text], note, (size) => [(from + to - size) / 2])
    if (label && label.width <= 2.5 * (to - from))
      words.push({ x: label.x, y: (top + bottom) / 2, text, isOnArea: true })
  }
}

const signs: Readonly<Record<Annotation['type'], readonly [ChartStyle, (x: number, y: number) => string]>> = {
  action: ['action', (x, y) => `M${x - 4.5} ${y - 4}h9l-4.5 9Z`],
  decision: ['decision', (x, y) => `M${x} ${y - 4.5}l4.5 4.5l-4.5 4.5l-4.5 -4.5Z`],
  failure: ['cross', (x, y) => `M${x - 3.5} ${y - 3.5}l7 7m0 -7l-7 7`],
  wait: ['bracket', () => ''],
}

/** A moment is a sign with its label beside it. A wait is a bracket, which its label interrupts. */
function annotate({ paths, words, xOf, left, width }: Frame, annotations: readonly Annotation[], y: number): void {
  const row = new LabelRow(left - 4, width - 2)
  for (const { type, atMs } of annotations) {
    if (type === 'wait') continue
    const [style, path] = signs[type]
    paths.push({ style, d: path(xOf(atMs), y) })
    row.reserve(xOf(atMs) - 5, xOf(atMs) + 5)
  }
  for (const { type, atMs, untilMs = atMs, texts } of annotations) {
    const [from, to] = [xOf(atMs), xOf(untilMs)]
    const isWait = type === 'wait'
    const label = row.place(texts, type === 'failure' ? strong : note, (size) =>
      isWait
        ? [...(size + 4 <= to - from ? [(from + to - size) / 2] : []), to + 8, from - 8 - size]
        : [from + 8, from - 8 - size],
    )
    if (label)
      words.push({ x: label.x, y, text: label.text, ...(type === 'failure' && { font: 'word', health: 'failed' }) })
    if (!isWait) continue
    const [gapFrom, gapTo] =
      label && label.x > from && label.x < to
        ? [Math.max(from, label.x - 4), Math.min(to, label.x + label.width + 4)]
        : [to, to]
    paths.push({ style: 'bracket', d: `M${from} ${y + 6}V${y}H${gapFrom}M${gapTo} ${y}H${to}v6` })
    row.reserve(from, to)
  }
}

function layOutTimeAxis({ content, paths, words, xOf, left, right }: Frame, y: number): void {
  const { fromMs, toMs, timeText } = content
  const leastMs = ((toMs - fromMs) * minTickGap) / (right - left)
  const tickMs =
    1000 * (tickSeconds.find((seconds) => seconds * 1000 >= leastMs) ?? Math.ceil(leastMs / 86_400_000) * 86_400)
  for (let atMs = Math.ceil(fromMs / tickMs) * tickMs; atMs <= toMs; atMs += tickMs) {
    paths.push({ style: 'axis', d: `M${xOf(atMs)} ${y}v3` })
    words.push({ x: xOf(atMs), y: y + 11, text: timeText(atMs), anchor: 'middle' })
  }
}
