import type { MouseEvent } from 'react'
import { useSpotlight } from '#src/state/narration/spotlight.ts'
import { inspectTarget, targetKey, useSelection } from '#src/state/views/selection.ts'
import { openViewOf } from '#src/state/views/views-of.ts'
import type { Target } from '#workers/contract/target.ts'

type SelectableProps = {
  readonly id: string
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
    tabIndex: -1,
    'data-selected': useSelection((selection) => targetKey(selection.target) === id) || undefined,
    'data-spotlit': useSpotlight(({ keys }) => keys.has(id)) || undefined,
    onClick: (event) => {
      event.stopPropagation()
      inspectTarget(target)
    },
    onDoubleClick: (event) => {
      event.stopPropagation()
      openViewOf(target)
    },
  }
}
