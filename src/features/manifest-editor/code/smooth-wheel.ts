import type { editor } from 'monaco-editor/editor'
import { isMotionReduced } from '#src/state/preferences.ts'

/** The text glides only for the wheel. After a key, each frame of a glide would draw new lines, and delay the keys that follow. */
export function smoothWheel(code: editor.ICodeEditor): void {
  let wasSmooth = false
  const setSmooth = (smoothScrolling: boolean): void => {
    if (smoothScrolling !== wasSmooth) code.updateOptions({ smoothScrolling })
    wasSmooth = smoothScrolling
  }
  const host = code.getContainerDomNode()
  const onWheel = (): void => setSmooth(!isMotionReduced())
  host.addEventListener('wheel', onWheel, { capture: true, passive: true })
  code.onKeyDown(() => setSmooth(false))
  code.onDidDispose(() => host.removeEventListener('wheel', onWheel, true))
}
