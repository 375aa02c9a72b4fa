// Stage mode: the diagram and its caption alone, in full screen where the browser allows it.
import { showStageOnly, useWorkspace } from '../../state/workspace.ts'

export function setStage(isStage: boolean): void {
  if (isStage === useWorkspace.getState().isStage) return
  showStageOnly(isStage)
  if (!isStage) return
  // The control that has the focus may be hidden.
  document.getElementById('diagram')?.focus()
  // Without permission for full screen, the stage fills the window.
  document.documentElement.requestFullscreen?.().catch(() => undefined)
  // Opening a bottom panel also ends the stage.
  const stop = useWorkspace.subscribe((workspace) => {
    if (workspace.isStage) return
    stop()
    if (document.fullscreenElement) void document.exitFullscreen()
  })
  document.addEventListener('fullscreenchange', leaveWithFullScreen)
}

/** In full screen the browser takes the Escape key for itself. */
function leaveWithFullScreen(): void {
  if (!document.fullscreenElement) setStage(false)
}
