import type { MouseEvent } from 'react'
import { useSpotlight } from '#src/state/narration/spotlight.ts'
import { select, targetKey, useSelection } from '#src/state/views/selection.ts'
import { openViewOf } from '#src/state/views/views-of.ts'
import { answerPress } from '#src/ui/answer-press.ts'
import type { Target } from '#workers/contract/target.ts'

type SelectableProps = {
  readonly id: string
  readonly 'data-target': string
  readonly tabIndex: -1
  readonly 'data-selected': true | undefined
  readonly 'data-spotlit': true | undefined
  readonly onClick: (event: MouseEvent) => void
  readonly onDoubleClick: (event: MouseEvent) => void
}

/** Props for the button that stands for a target. The diagram's arrow keys reach it by its id. */
export function useSelectable(target: Target): SelectableProps {
  const id = targetKey(target)
  return {
    id,
    'data-target': id,
    tabIndex: -1,
    'data-selected': useSelection((selection) => targetKey(selection.target) === id) || undefined,
    'data-spotlit': useSpotlight(({ keys }) => keys.has(id)) || undefined,
    onClick: (event) => {
      event.stopPropagation()
      // The first click of a double click can unfold a card, which puts another object under the second.
      if (event.detail >= 2) return
      // A selected machine has its whole card outlined, which its nameplate cannot show ahead.
      if (target.type === 'machine') select(target)
      else answerPress(event.currentTarget, () => select(target))
    },
    onDoubleClick: (event) => {
      event.stopPropagation()
      openViewOf(useSelection.getState().target ?? target)
    },
  }
}
