// Checks the path view of a run against its trace and its effects, which the view does not read.
import { drawPath } from '../../common/drawing/path/draw-path.tsx'
import { layOutPath } from '../../common/drawing/path/lay-out-path.ts'
import { layoutFaults } from '../../common/drawing/testing/layout-faults.ts'
import { pathFaults } from '../../common/drawing/testing/path-faults.ts'
import { textFaults } from '../../common/drawing/testing/text-faults.ts'
import { stepsIn } from '../../common/wording/steps/table.ts'
import type { PathModel } from '../../workers/contract/view-models/path.ts'
import type { Playground } from '../../workers/playground/playground.ts'

const steps = { en: stepsIn('en'), ko: stepsIn('ko') }
const widths = [320, 390, 720, 1200]

/** Matches the commands that have a path. */
export const sendsRequests = /\b(curl|wget|nc|nslookup|dig|ping|can-i)\b|--as\b/

export async function pathOf(playground: Playground, sinceMs: number): Promise<PathModel> {
  return (await playground.view({ type: 'path', subject: '', sinceMs })).content?.model as PathModel
}

/** What is wrong with the drawings of a model, in every width and language. */
export function drawingFaults(model: PathModel): string[] {
  return widths.flatMap((width) =>
    (['en', 'ko'] as const).flatMap((language) => {
      const layout = layOutPath(model, language, steps[language], { width, height: 600 })
      const drawing = drawPath(layout, { width, language, theme: 'light' })
      const unworded = drawing.description.filter((sentence) => /undefined|\[object/.test(sentence))
      const cut = drawing.texts.flatMap(({ text, isCut }) => (isCut ? `"${text}" is cut off` : []))
      const wide = layout.width > width ? [`it is ${layout.width} px wide`] : []
      return [...textFaults(drawing), ...unworded, ...cut, ...wide, ...layoutFaults(layout)].map(
        (fault) => `${width} px, ${language}: ${fault}`,
      )
    }),
  )
}

/** Returns a function that lists the faults in the requests since `sinceMs`. */
export function watchPaths(playground: Playground): (sinceMs: number) => Promise<string[]> {
  const messages = new Set<number>()
  playground.watchTrace((record) => {
    if (record.type === 'message' || record.type === 'lost') messages.add(record.id)
  })
  return async (sinceMs) => {
    const model = await pathOf(playground, sinceMs)
    const lines = model.entries.filter((entry) => entry.type === 'line')

    // curl, wget and the Browser report each transfer as an effect.
    const sent = playground.effects(sinceMs + 0.001).filter((line) => line.startsWith('request ')).length
    const faults = lines.flatMap(({ label, stations, result, reason, status = 0 }) => {
      const unrecorded = reason?.key === 'no-name-server' ? [] : stations.filter(({ record }) => !messages.has(record))
      const isFailure = result === 'failed' || status >= 400
      return [
        ...unrecorded.map(({ name }) => `${label}: no record leads to ${name}`),
        ...(isFailure === (reason !== undefined) ? [] : [`${label}: the result and the reason disagree`]),
      ]
    })
    return [...pathFaults(model, sent), ...faults, ...drawingFaults(model)]
  }
}

/** An entry as paths.txt writes it. */
export function summary(entry: PathModel['entries'][number]): string {
  if (entry.type === 'change') return `${entry.verb} ${entry.subject} ${entry.detail}`.trim()
  const { label, count, stations, status, reason, result, missed } = entry
  const way = stations.map(({ kind, name, details, percent, alternatives = [] }) =>
    [
      kind,
      name,
      details.length > 0 && `(${details.join(', ')})`,
      percent !== undefined && `${percent}%`,
      ...alternatives.map((one) => `or ${one.name} ${one.percent}%`),
    ]
      .filter(Boolean)
      .join(' '),
  )
  const outcome = [status, reason?.key].filter(Boolean).join(' ') || result
  return `${label}${count > 1 ? ` ×${count}` : ''}: ${way.join(', ')} = ${outcome}${missed?.isDeleted ? `, Pod ${missed.name} is deleted` : ''}`
}
