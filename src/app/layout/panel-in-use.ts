// The phone's layout mounts its panels anew. On entering or leaving it, the panel that had the focus stays in front.
import { useEffect, useState } from 'react'
import { enterPanel, showPanel } from '../../state/workspace.ts'

type LayoutChange = { readonly isPhone: boolean; readonly used: 'terminal' | 'editor' | undefined }

/**
 * Reads the focus during the render that changes the layout, while the old one is still in the document. A resize event
 * can come after that render, or again while the new layout loads. Call it outside the layout's lazy boundary.
 */
export function useLayoutChange(isPhone: boolean): LayoutChange {
  const [change, setChange] = useState<LayoutChange>({ isPhone, used: undefined })
  if (change.isPhone !== isPhone) setChange({ isPhone, used: focusedPanel() })
  return change
}

function focusedPanel(): LayoutChange['used'] {
  const focused = document.activeElement
  if (focused?.closest('.terminal-panel')) return 'terminal'
  return focused?.closest('.editor') ? 'editor' : undefined
}

/** It shares the layout's lazy boundary, so that it acts once the new layout has loaded. */
export function PanelInUse({ isPhone, used }: LayoutChange): null {
  useEffect(() => {
    if (used === 'terminal') enterPanel('bottom', 'terminal')
    else if (isPhone && used === 'editor') showPanel('right', 'editor')
  }, [isPhone, used])
  return null
}
