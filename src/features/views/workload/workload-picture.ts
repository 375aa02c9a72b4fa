import { autoscalingText } from '#src/i18n/explain/autoscaling.ts'
import { workloadText } from '#src/i18n/explain/views/workload.ts'
import type { ControllerAction } from '#workers/contract/view-models/workload.ts'
import type { ScenePicture } from '../kit/scene-picture.ts'
import { layOutWorkload } from './lay-out-workload.ts'
import { workloadScene } from './workload-scene.ts'

export const workloadPicture: ScenePicture<'workload'> = {
  layOut: (view, context, pane) => layOutWorkload(workloadScene(view, context), context, pane),
  caption({ model: { state, actions, partition = 0, budget, autoscaling }, problems: [problem] = [] }, context) {
    const text = context.text(workloadText)
    if (problem)
      return [problem.title, problem.advice]
        .flatMap((one) => one?.[context.language].replaceAll('`', '') ?? [])
        .join(' ')
    if (actions.length > 0 && state !== 'deleted')
      return actions
        .slice(-2)
        .map((action) => `${text.controller(action.controller)} ${describe(action, text)}.`)
        .join(' ')
    if (state === 'steady' && budget?.protected.length) return text.refusedBy(budget.name, budget.rule)
    const isScaling = (state === 'scaling' || state === 'scaling-down') && autoscaling?.formula
    if (autoscaling && (state === 'steady' || isScaling))
      return context.seesCauses
        ? `${text.kind('HorizontalPodAutoscaler')}: ${context.text(autoscalingText).explain(autoscaling)}`
        : ''
    return state === 'partitioned' ? text.partitioned(partition) : state ? text.states[state] : ''
  },
}

function describe(action: ControllerAction, text: typeof workloadText.en): string {
  if (action.type === 'scale') return text.scales(action.target, action.from, action.to)
  return action.type === 'start-job'
    ? text.startsJob
    : text[action.type === 'create' ? 'creates' : 'deletes'](action.count)
}
