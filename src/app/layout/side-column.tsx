// One tree serves every state of the side, so that opening the terminal or the details leaves the editor's DOM in place.
import type { ReactNode } from 'react'
import { usePageLayout } from '../../state/mode/use-can.ts'
import { classNames } from '../../ui/class-names.ts'
import { SplitView } from '../../ui/split-view.tsx'
import { PanelTabs } from './panel-tabs.tsx'
import { usePanels } from './panels.tsx'
import { useDetailsSplit } from './use-details-split.tsx'
import { useDockSplit } from './use-dock-split.tsx'
import './side-column.css'

/**
 * The editor, above the terminal's `dock` if that is at the side, and else above the other side panels. A lesson's instructions
 * need the whole column, so there the panels share one row of tabs.
 */
export function SideColumn({ dock }: { readonly dock: ReactNode }): ReactNode {
  const hasInstructions = usePageLayout('instructions') !== undefined
  const hasEditor = usePanels().some(({ name }) => name === 'editor')
  const dockSplit = useDockSplit(dock)
  const detailsSplit = useDetailsSplit()
  if (!dock && (hasInstructions || !hasEditor)) return <PanelTabs dock="right" />
  return (
    <div className={classNames('dock-column', Boolean(dock) && 'side-column')}>
      <SplitView {...(dock ? dockSplit : detailsSplit)} />
    </div>
  )
}
