import { type ReactNode, useState } from 'react'
import { commonText } from '../../i18n/core/common.ts'
import { useText } from '../../i18n/text.ts'
import { usePageLayout } from '../../state/mode/use-can.ts'
import type { PanelName } from '../../state/panel-names.ts'
import { type Dock, enterPanel, showPanel, useWorkspace } from '../../state/workspace.ts'
import { Tabs } from '../../ui/tabs.tsx'
import { ToolbarSlot } from '../../ui/toolbar-slot.ts'
import { PanelView } from './movable-panels.tsx'
import { type PanelSpec, usePanels } from './panels.tsx'
import { useBackgroundTerminal } from './use-background-terminal.ts'

type Props = {
  readonly dock: Dock
  readonly aside?: ReactNode
  readonly isClosed?: boolean
  /** The names of its panels, if it has only a part of the dock. */
  readonly only?: readonly PanelName[]
  /** It also has the other dock's panels, of which only the primary ones keep their tabs. */
  readonly isMerged?: boolean
  readonly label?: string
  /** Its panel can use the free part of the row of tabs. */
  readonly hasToolbar?: boolean
  readonly hasTabs?: boolean
}

/** The panels of one dock as tabs: the primary ones, and those that the user has opened. A lesson keeps only its own. */
export function PanelTabs({
  dock,
  aside,
  isClosed = false,
  isMerged = false,
  only,
  label: ownLabel,
  hasToolbar = dock === 'bottom',
  hasTabs = true,
}: Props): ReactNode {
  const text = useText(commonText)
  const [toolbar, setToolbar] = useState<HTMLElement | null>(null)
  const docked = usePanels().filter(
    (panel) => (isMerged || panel.dock === dock) && (only?.includes(panel.name) ?? true),
  )
  const wanted = useWorkspace((workspace) => workspace[isMerged ? workspace.frontDock : dock])
  const opened = useWorkspace((workspace) => workspace.opened)
  const hasInstructions = usePageLayout('instructions') !== undefined
  const selected = docked.find((panel) => panel.name === wanted) ?? docked[0]
  useBackgroundTerminal(selected?.name === 'file' || (isMerged && selected?.name === 'editor'))
  if (!selected) return null
  const hasTab = (panel: PanelSpec): boolean =>
    panel === selected ||
    (hasInstructions
      ? panel === docked[0] || panel.name === 'file'
      : panel.isPrimary === true || (!isMerged && opened.includes(panel.name)))
  const tabs = docked.filter(hasTab)
  // A tab that comes and goes must not move the others.
  if (isMerged) tabs.sort((a, b) => Number(!a.isPrimary) - Number(!b.isPrimary))
  const dockOf = (name: PanelName): Dock => docked.find((panel) => panel.name === name)?.dock ?? dock
  const label = ownLabel ?? (dock === 'right' ? text.rightPanels : text.bottomPanels)
  return (
    <section className={`dock is-${dock}`} aria-label={label}>
      <Tabs
        label={label}
        tabs={tabs.map((panel) => ({
          name: panel.name,
          label: panel.label(),
          icon: dock === 'bottom' && panel.icon,
        }))}
        position={hasTabs ? 'top' : 'none'}
        selected={selected.name}
        onSelect={(name) => showPanel(dockOf(name), name)}
        onActivate={(name) => enterPanel(dockOf(name), name)}
        after={
          hasToolbar && (
            <div className="dock-toolbar" ref={setToolbar}>
              {isClosed && dock === 'bottom' && tabs.length === 1 && <span>{text.terminalHint}</span>}
            </div>
          )
        }
        aside={aside}
      >
        {!isClosed && (
          <ToolbarSlot value={toolbar}>
            <PanelView panel={selected} />
          </ToolbarSlot>
        )}
      </Tabs>
    </section>
  )
}
