// Walkthroughs switch to the view that shows their step. Steps about messages between components stay on the diagram.
import { useEffect } from 'react'
import type { WalkthroughKind, WalkthroughStep } from '../../../workers/contract/walkthrough.ts'
import { homeView, suggestView, useShownView } from '../../state/shown-view.ts'
import { viewsOf } from '../../state/views-of.ts'
import { useWalkthrough } from '../../state/walkthrough.ts'

const viewTypes: Readonly<Partial<Record<WalkthroughStep['key'], string>>> = {
  'new-replica-set': 'workload',
  'scale-up': 'workload',
  'new-pod-ready': 'workload',
  'scale-down': 'workload',
  repeat: 'workload',
  'rollout-complete': 'workload',
  unschedulable: 'scheduler',
  warning: 'pod',
  'no-endpoints': 'service',
}

export function useStepView(): void {
  useEffect(() => {
    let last = { list: 0, index: -1, view: homeView }
    return useWalkthrough.subscribe(({ view: { current } }) => {
      const step = current?.isSpotlit && current.steps[current.index]
      if (!step || (current.id === last.list && current.index === last.index)) return
      // A user who has left this walkthrough's view is not taken back to it.
      if (current.id === last.list && useShownView.getState().name !== last.view) return
      suggestView(viewOfStep(current.kind, step))
      last = { list: current.id, index: current.index, view: useShownView.getState().name }
    })
  }, [])
}

function viewOfStep(kind: WalkthroughKind, { key, spotlight }: WalkthroughStep): string {
  const type = kind === 'rollout' && key === 'warning' ? 'workload' : viewTypes[key]
  const names = spotlight.flatMap((one) =>
    one.startsWith('object:') ? viewsOf({ type: 'object', uid: one.slice(7) }) : [],
  )
  return names.find((name) => name.startsWith(`${type}:`)) ?? homeView
}
