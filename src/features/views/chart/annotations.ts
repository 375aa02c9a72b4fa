// The reasons that a chart writes beside its curves.
import type { Annotation } from '#common/drawing/chart/lanes.ts'
import { landmarkText } from '#src/explain/landmark-text.ts'
import { timeBarText } from '#src/i18n/core/time-bar.ts'
import { chartText } from '#src/i18n/explain/views/chart.ts'
import { trafficText } from '#src/i18n/explain/views/traffic.ts'
import type { ActionEvent, ChartEvent, ChartModel, Loss } from '#workers/contract/chart.ts'
import type { LoadShape } from '#workers/contract/fault.ts'
import type { Reader } from '../kit/scene-picture.ts'
import { actionLabel } from './action-label.ts'
import { countText, durationText } from './units.ts'

type Words = Reader['text']

/** A command has only its first words, unless it is `isWhole`. */
export function actionText(action: ActionEvent, words: Words, isWhole = false): string {
  const text = words(chartText)
  const { line, shape, perSecond, isCost } = action.values
  if (action.what === 'exec') return isWhole ? String(line).replace(/(?<=^.{120}).+/s, '…') : actionLabel(String(line))
  if (action.what !== 'traffic') return landmarkText(action, words(timeBarText))
  if (isCost) return text.costMark
  return text.loadMark(shape && shape !== 'steady' ? text.shapes[shape as LoadShape] : text.load, Number(perSecond))
}

export function lossText(loss: Loss, words: Words): string {
  return loss === 'node-port' ? words(chartText).nodePort : words(trafficText).causes[loss]
}

/** The latest first. */
export function actionAnnotations({ events }: ChartModel, words: Words): Annotation[] {
  return events
    .flatMap((event): Annotation[] => {
      const text =
        event.type === 'action' ? actionText(event, words) : event.type === 'reopened' && words(chartText).reopened
      return text ? [{ type: 'action', atMs: event.atMs, texts: [text] }] : []
    })
    .reverse()
}

/** The largest first. */
export function failureAnnotations({ requests }: ChartModel, words: Words): Annotation[] {
  const text = words(chartText)
  return [...(requests?.failures ?? [])]
    .sort((a, b) => b.failed - a.failed)
    .map(({ fromMs, untilMs, failed, causes }) => {
      const summary = text.failedFor(countText(failed), durationText(untilMs - fromMs, text))
      const reasons = [2, 1].map((count) =>
        causes
          .slice(0, count)
          .map((cause) => lossText(cause, words))
          .join(', '),
      )
      const texts = [...reasons.flatMap((reason) => (reason ? `${summary}: ${reason}` : [])), summary]
      return { type: 'failure', atMs: fromMs, texts: [...texts, text.failed(countText(failed))] }
    })
}

/** What controllers and kubelets did, and what they waited for. The longest waits come first. */
export function controllerAnnotations(
  { events, untilMs }: ChartModel,
  types: readonly ChartEvent['type'][],
  words: Words,
): Annotation[] {
  const text = words(chartText)
  const lengthOf = (one: Annotation): number => (one.untilMs ?? one.atMs) - one.atMs
  return events
    .filter(({ type }) => types.includes(type))
    .flatMap((event): Annotation[] => {
      const { type, atMs } = event
      if (type === 'autoscale')
        return [
          {
            type: 'decision',
            atMs,
            texts: [text.autoscale(event.from, event.to), `${event.from} → ${event.to}`, `${event.to}`],
          },
        ]
      if (type === 'oom-kill' || type === 'liveness-kill' || type === 'unready')
        return [{ type: 'failure', atMs, texts: [text.kills[type]] }]
      if (type !== 'wait') return []
      const [names, endMs] = [text.waits[event.wait], event.untilMs ?? untilMs]
      const length = durationText(endMs - atMs, text)
      return [
        {
          type: 'wait',
          atMs,
          untilMs: endMs,
          texts: [...names.map((name) => `${name}, ${length}`), ...names.slice(1), length],
        },
      ]
    })
    .sort((a, b) => lengthOf(b) - lengthOf(a))
}
