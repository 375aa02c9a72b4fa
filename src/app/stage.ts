// Stage mode: the diagram and its caption alone, in full screen where the browser allows it.
import { useWorkspace } from '../state/workspace.ts'

export function setStage(isStage: boolean): void {
  if (isStage === useWorkspace.getState().isStage) return
  useWorkspace.setState({ isStage })
  // The control that has the focus may be hidden.
  if (isStage) document.getElementById('diagram')?.focus()
  // Without permission for full screen, the stage fills the window.
  if (isStage) document.documentElement.requestFullscreen?.().catch(() => undefined)
  else if (document.fullscreenElement) void document.exitFullscreen()
  document.addEventListener('fullscreenchange', leaveWithFullScreen)
}

/** In full screen the browser takes the Escape key for itself. */
function leaveWithFullScreen(): void {
  if (!document.fullscreenElement) setStage(false)
}
