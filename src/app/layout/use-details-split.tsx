import { X } from 'lucide-react'
import { commonText } from '../../i18n/core/common.ts'
import { useText } from '../../i18n/text.ts'
import { changeWorkspace, useWorkspace } from '../../state/workspace.ts'
import { IconButton } from '../../ui/icon-button.tsx'
import type { SplitViewProps } from '../../ui/split-view.tsx'
import { PanelTabs } from './panel-tabs.tsx'
import { usePanels } from './panels.tsx'
import { usePanelScale, useWindowHeight } from './use-panel-scale.ts'

/** The editor, with the other side panels below it. */
export function useDetailsSplit(): SplitViewProps {
  const text = useText(commonText)
  const scale = usePanelScale()
  const windowHeight = useWindowHeight()
  const right = useWorkspace((workspace) => workspace.right)
  const opened = useWorkspace((workspace) => workspace.opened)
  const detailsSize = useWorkspace((workspace) => workspace.detailsSize)
  const details = usePanels()
    .filter(({ dock, name }) => dock === 'right' && name !== 'editor' && (name === right || opened.includes(name)))
    .map(({ name }) => name)
  const isOpen = details.includes(right)
  const collapse = (
    <IconButton
      size="small"
      label={text.collapseDetails}
      icon={<X />}
      onClick={() => {
        // This button is about to disappear.
        document.querySelector<HTMLElement>('.bar-details, .view-menu')?.focus()
        changeWorkspace({ right: 'editor' })
      }}
    />
  )
  // In a low window, the editor keeps about ten lines.
  const share = windowHeight < 720 ? 0.4 : 0.47
  const size = detailsSize === undefined ? Math.round(share * windowHeight) : detailsSize * scale
  return {
    label: text.resizeDetails,
    direction: 'column',
    size: isOpen ? size : undefined,
    min: 120,
    max: 2000,
    onResize: (next) => changeWorkspace({ detailsSize: next / scale }),
    first: <PanelTabs dock="right" only={['editor']} label={text.panelEditor} hasTabs={false} />,
    second: isOpen && <PanelTabs dock="right" only={details} label={text.detailPanels} aside={collapse} />,
  }
}
