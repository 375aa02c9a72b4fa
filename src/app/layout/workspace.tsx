import { ChevronsDown, PanelBottom, PanelRight, PanelRightOpen } from 'lucide-react'
import { memo, type ReactNode, useMemo } from 'react'
import { commonText } from '../../i18n/core/common.ts'
import { useText } from '../../i18n/text.ts'
import { useCanMoveDock, useIsDockAtSide } from '../../state/dock-place.ts'
import { useLesson } from '../../state/lessons/lesson.ts'
import { usePageLayout } from '../../state/mode/use-can.ts'
import { useIsContrastHigh } from '../../state/preferences.ts'
import { useWindowLayout } from '../../state/window-layout.ts'
import { changeWorkspace, markDockUsed, useWorkspace } from '../../state/workspace.ts'
import { IconButton } from '../../ui/icon-button.tsx'
import { MovableContent, MovableSlot, useMovable } from '../../ui/movable.tsx'
import { SplitView } from '../../ui/split-view.tsx'
import { DiagramCaption } from './diagram-caption.tsx'
import { MainPane } from './main-pane.tsx'
import { MovablePanels, SideMovablesContext } from './movable-panels.tsx'
import { PanelBoundary } from './panel-boundary.tsx'
import { PanelTabs } from './panel-tabs.tsx'
import { SideColumn } from './side-column.tsx'
import { StageControls } from './stage-controls.tsx'
import { useDockHeight, useSideDockSize } from './use-dock-size.ts'
import { usePanelScale } from './use-panel-scale.ts'
import './narrow-caption.css'
import './stacked.css'

/**
 * The diagram with the panels docked beside and below it. In the stacked layout, the bottom dock has the full width. In a wide
 * window, it can be under the editor.
 */
export function Workspace(): ReactNode {
  const text = useText(commonText)
  const hasInstructions = usePageLayout('instructions') !== undefined
  const isContrastHigh = useIsContrastHigh()
  // Panels that are drawn larger take more room.
  const scale = usePanelScale()
  const dockHeight = useDockHeight()
  const sideDockWidth = useSideDockSize().width
  const isStacked = useWindowLayout() === 'stacked'
  const isAtSide = useIsDockAtSide()
  const isEditing = useLesson(({ pane }) => pane === 'editor')
  const isStage = useWorkspace((workspace) => workspace.isStage)
  const rightSize = useWorkspace((workspace) => workspace.rightSize)
  const hasFileTab = useWorkspace(({ bottom }) => bottom === 'file')
  const [bottomDock, editor, details] = [useMovable(), useMovable(), useMovable()]
  const sideMovables = useMemo(
    () => (hasInstructions ? undefined : { editor, details }),
    [hasInstructions, editor, details],
  )
  const isRightOpen = useWorkspace((docks) => docks.isRightOpen) && !isStage && !isStacked
  const isMerged = isStacked && !hasInstructions
  const isBottomOpen =
    useWorkspace((docks) => (isMerged && docks.frontDock === 'right' ? docks.isRightOpen : docks.isBottomOpen)) &&
    !isStage
  const hasTextAbove = isStacked && hasInstructions && !isStage
  const dock = <MovableSlot of={bottomDock} />
  return (
    <SideMovablesContext value={sideMovables}>
      <SplitView
        label={text.resizeRight}
        direction="row"
        size={isAtSide ? sideDockWidth : isRightOpen ? rightSize * scale : undefined}
        min={260}
        max={1400}
        onResize={(size) => changeWorkspace(isAtSide ? { sideDockWidth: size / scale } : { rightSize: size / scale })}
        second={(isAtSide || isRightOpen) && <SideColumn dock={isAtSide && dock} />}
        first={
          <div
            className="dock-column"
            data-editing={(isEditing && isBottomOpen && hasFileTab) || undefined}
            data-terminal-area={hasInstructions || undefined}
          >
            <SplitView
              label={text.resizeBottom}
              direction="column"
              size={isBottomOpen && !isAtSide ? dockHeight : undefined}
              min={110}
              max={1000}
              onResize={(size) => changeWorkspace({ bottomSize: size / scale })}
              first={
                <div className={hasTextAbove ? 'stacked-lesson' : 'dock-column'}>
                  <PanelBoundary>
                    <DiagramPane
                      // Canvases read their colors when they are created.
                      key={String(isContrastHigh)}
                      isStage={isStage}
                      isStacked={isStacked}
                      canExpand={!isRightOpen && !isStacked && !isAtSide}
                    />
                  </PanelBoundary>
                  {hasTextAbove && <PanelTabs dock="right" />}
                </div>
              }
              second={
                !isStage &&
                !isAtSide && (
                  <div className="dock-column is-below" data-terminal-area={hasTextAbove || undefined}>
                    {dock}
                  </div>
                )
              }
            />
          </div>
        }
      />
      <MovableContent of={bottomDock} onFocus={isStacked ? undefined : () => markDockUsed('bottom')}>
        <PanelTabs dock="bottom" isMerged={isMerged} isClosed={!isBottomOpen} aside={isBottomOpen && <DockButtons />} />
      </MovableContent>
      {sideMovables && <MovablePanels {...sideMovables} />}
    </SideMovablesContext>
  )
}

type PaneProps = { readonly isStage: boolean; readonly isStacked: boolean; readonly canExpand: boolean }

/** Memoized, so that a change to a dock does not render the diagram, its bar and its caption. */
const DiagramPane = memo(function DiagramPane({ isStage, isStacked, canExpand }: PaneProps): ReactNode {
  const text = useText(commonText)
  const expand = canExpand && (
    <IconButton label={text.expand} icon={<PanelRightOpen />} onClick={() => changeWorkspace({ isRightOpen: true })} />
  )
  return (
    <MainPane
      caption={<DiagramCaption />}
      controls={isStage ? <StageControls /> : expand}
      hasPartsToggle={!isStacked}
    />
  )
})

function DockButtons(): ReactNode {
  const text = useText(commonText)
  const canMove = useCanMoveDock()
  const isAtSide = useIsDockAtSide()
  return (
    <>
      {canMove && (
        <IconButton
          size="small"
          label={isAtSide ? text.moveDockBelow : text.moveDockToSide}
          icon={isAtSide ? <PanelBottom /> : <PanelRight />}
          onClick={() => changeWorkspace({ dockPlace: isAtSide ? 'below' : 'side' })}
        />
      )}
      <IconButton
        size="small"
        label={text.collapse}
        icon={<ChevronsDown />}
        onClick={() => changeWorkspace({ isBottomOpen: false, frontDock: 'bottom' })}
      />
    </>
  )
}
