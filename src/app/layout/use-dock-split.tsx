import { ChevronsDown, ChevronsUp } from 'lucide-react'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { commonText } from '../../i18n/core/common.ts'
import { useText } from '../../i18n/text.ts'
import { buffers } from '../../state/files/buffers.ts'
import { useEditor } from '../../state/input/editor.ts'
import { useTerminalRoom } from '../../state/terminal-room.ts'
import { changeWorkspace, useWorkspace } from '../../state/workspace.ts'
import { IconButton } from '../../ui/icon-button.tsx'
import type { SplitViewProps } from '../../ui/split-view.tsx'
import { PanelTabs } from './panel-tabs.tsx'
import { useSideDockSize } from './use-dock-size.ts'
import { usePanelScale } from './use-panel-scale.ts'

/** The side panels as tabs of one pane, above the terminal's dock. Folded, that pane leaves only its tabs. */
export function useDockSplit(dock: ReactNode): SplitViewProps {
  const text = useText(commonText)
  const scale = usePanelScale()
  const { height } = useSideDockSize()
  const isEditorIdle = useIsEditorIdle()
  const isFolded = useWorkspace(({ isRightOpen }) => !isRightOpen) || isEditorIdle
  const fold = (
    <IconButton
      size="small"
      label={isFolded ? text.unfoldEditor : text.foldEditor}
      icon={isFolded ? <ChevronsDown /> : <ChevronsUp />}
      onClick={() => changeWorkspace({ isRightOpen: isFolded, frontDock: isFolded ? 'right' : 'bottom' })}
    />
  )
  return {
    label: text.resizeBottom,
    direction: 'column',
    size: isFolded ? undefined : height,
    closes: 'first',
    min: 110,
    max: 1000,
    onResize: (size) => changeWorkspace({ sideDockHeight: size / scale }),
    first: <PanelTabs dock="right" hasToolbar isClosed={isFolded} aside={fold} />,
    second: dock,
  }
}

/** The user has turned to the terminal, and the editor has no file, or only an untouched example while the terminal needs room. */
function useIsEditorIdle(): boolean {
  const isEmpty = useStore(
    buffers.store,
    ({ files, closed, wantsExample }) => files.length === 0 && (closed.length > 0 || !wantsExample),
  )
  const isUntouched = useStore(buffers.store, ({ files }) => files.every(({ kept }) => !kept))
  const isTerminalFull = useTerminalRoom(({ isFull }) => isFull)
  const isChoosing = useEditor(({ isGalleryOpen, treeDirectory }) => isGalleryOpen || treeDirectory !== undefined)
  const isLeft = useWorkspace(({ right, frontDock }) => right === 'editor' && frontDock === 'bottom')
  return (isEmpty || (isUntouched && isTerminalFull)) && !isChoosing && isLeft
}
