import type { MouseEvent } from 'react'
import { currentCluster } from '#src/state/cluster/cluster-store.ts'
import { useSpotlight } from '#src/state/narration/spotlight.ts'
import { select, targetKey, useSelection } from '#src/state/views/selection.ts'
import { openViewOf } from '#src/state/views/views-of.ts'
import { answerPress } from '#src/ui/answer-press.ts'
import type { Target } from '#workers/contract/target.ts'

type TargetProps = {
  readonly 'data-target': string
  readonly 'data-selected': true | undefined
  readonly 'data-spotlit': true | undefined
  readonly onClick: (event: MouseEvent) => void
}

/**
 * Props for the button that stands for an object, a machine or a component. It is highlighted while a caption names it.
 * A click, Enter or Space selects it, and a second one opens its view.
 */
export function useTarget(target: Target): TargetProps {
  const key = targetKey(target)
  const isSelected = useSelection((selection) => targetKey(selection.target) === key)
  // Captions name a Node as its machine.
  const object = target.type === 'object' ? currentCluster().objects.get(target.uid) : undefined
  const alias = object?.node ? `machine:${object.node.machine ?? object.name}` : key
  return {
    'data-target': key,
    'data-selected': isSelected || undefined,
    'data-spotlit': useSpotlight(({ keys }) => keys.has(key) || keys.has(alias)) || undefined,
    onClick: ({ currentTarget }) => {
      if (!isSelected || !openViewOf(target)) answerPress(currentTarget, () => select(target))
    },
  }
}
