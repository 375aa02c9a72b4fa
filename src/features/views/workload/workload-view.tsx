// workload:NAME. How do I get the pods that I asked for?

import type { ReactNode } from 'react'
import { centerOf, type Layout, rightOf } from '#common/drawing/scene/layout.ts'
import { ScaleDownWait } from '#src/explain/scale-down-wait.tsx'
import { useIsOmitted } from '#src/state/lessons/lesson.ts'
import { useSpotlight } from '#src/state/narration/spotlight.ts'
import type { TrafficModel } from '#workers/contract/traffic.ts'
import { Headline } from '../kit/headline.tsx'
import { type SceneMessage, SceneView } from '../kit/scene-view.tsx'
import { useStage } from '../kit/stage.tsx'
import { useSceneContext } from '../kit/use-scene-context.ts'
import type { ViewDefinition, ViewProps } from '../kit/view-definition.ts'
import { workloadPicture } from './workload-picture.ts'
import './workload.css'

export const workloadView: ViewDefinition<'workload'> = { Body: WorkloadBody }

function WorkloadBody(view: ViewProps<'workload'>): ReactNode {
  const context = useSceneContext()
  const { width, height } = useStage()
  const { limits: _, ...withoutLimits } = view.model
  const groups = useIsOmitted('probes')
    ? view.model.groups.map((group) => ({ ...group, safeguards: undefined }))
    : view.model.groups
  const model = { ...(useIsOmitted('rollouts') ? withoutLimits : view.model), groups }
  // Hulls would come and go with each caption that mentions a node.
  const authored = useSpotlight((spotlight) => spotlight.authored)
  const nodeKeys = model.nodes?.flatMap(({ uid, name }) => [`object:${uid}`, `machine:${name}`])
  const subjects = context.subjects.filter((key) => authored.includes(key) || !nodeKeys?.includes(key))
  const isBad = Boolean(view.problems?.length) || model.state === 'stalled' || model.state === 'failed'
  const isNarrow = width < 660 && height >= 280
  const lines = model.autoscaler ? (isNarrow ? 4 : 2) : isNarrow ? 2 : 1
  const headlineHeight = height >= 200 || ((isBad || model.autoscaler) && height >= 170) ? Math.max(26, lines * 19) : 0
  const layout = workloadPicture.layOut(
    { ...view, model },
    { ...context, subjects },
    { width, height: height - headlineHeight },
  )
  const sentence = workloadPicture.caption(view, context)
  return (
    <div className="workload">
      {headlineHeight > 0 ? (
        <Headline tone={isBad ? 'bad' : 'neutral'} lines={lines} sentence={sentence}>
          {context.seesCauses && !isBad && <ScaleDownWait autoscaling={model.autoscaling} />}
        </Headline>
      ) : (
        <p className="sr-only">{sentence}</p>
      )}
      <SceneView layout={layout} messages={messagesOf(view.traffic, layout)} />
    </div>
  )
}

/** A request sets out when its result is known. It ends at its pod or its pod's group, or else at the rule. */
function messagesOf(traffic: TrafficModel | undefined, { elements, lines }: Layout): SceneMessage[] {
  const boxes = new Map(elements.map(({ element, box }) => [element.id, box]))
  const ends = elements.filter(
    ({ element }) =>
      element.type === 'group' && lines.some(({ line }) => line.type === 'traffic' && line.to.id === element.id),
  )
  return (traffic?.recent ?? []).flatMap(({ id, doneAtMs: atMs, pod, failure }): SceneMessage[] => {
    const own = boxes.get(pod?.uid ?? '')
    const group = own && ends.find(({ box }) => box.x < centerOf(own).x && centerOf(own).x < rightOf(box))
    const via = ['people', ...(boxes.has('rule') ? ['rule'] : []), group?.element.id ?? pod?.uid ?? '']
    return atMs === undefined ? [] : [{ id, atMs, via, kind: failure ? 'failure' : 'success' }]
  })
}
