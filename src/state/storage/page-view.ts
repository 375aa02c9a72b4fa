// The view state that a session or a link stores: camera, panels, open files and selection. Each feature owns its part and
// registers it here.
import type { Target } from '#workers/contract/target.ts'
import { type Exercise, useExercise } from '../exercise.ts'
import type { PanelName } from '../panel-names.ts'
import { select, targetKey, useSelection } from '../views/selection.ts'
import { homeView, openView, useShownView } from '../views/shown-view.ts'
import { changeWorkspace, type Grouping, useWorkspace } from '../workspace.ts'

export type PageView = {
  /** The diagram's center and zoom. If absent, the whole diagram is fitted to the pane. */
  readonly camera?: CameraView
  /** How the diagram is grouped. The default is by machine. */
  readonly grouping?: Grouping
  readonly tabs?: TabsView
  /** Releases before 1.0 stored one tab with its text. */
  readonly file?: { readonly name: string; readonly text: string }
  /** The name of a focused view. The default is the diagram. */
  readonly view?: string
  readonly right?: PanelName
  readonly bottom?: PanelName
  /** The marked target, such as `object:uid` or `component:worker-1/kubelet`. */
  readonly marker?: string
  /** The virtual time shown, unless it is the end of the run. */
  readonly atMs?: number
  /** It takes effect when the session is entered, before anything is drawn. */
  readonly exercise?: Exercise
  /** The sender's objects that a shared cluster lacks. */
  readonly missing?: readonly string[]
}
/** The laptop's files that are open in the editor. */
export type TabsView = { readonly names: readonly string[]; readonly active: string }
export type CameraView = { readonly x: number; readonly y: number; readonly zoom: number }

type Part<T> = { readonly read: () => T | undefined; readonly show: (value: T) => void }
type Parts = {
  camera?: Part<CameraView>
  tabs?: Part<TabsView>
  file?: Part<{ readonly name: string; readonly text: string }>
}

const parts: Parts = {}
/** A view that was requested before its parts had registered. */
const waiting: PageView[] = []

/** Registers the functions that read and restore one part of the view state. */
export function offerPart<K extends keyof Parts>(name: K, part: NonNullable<Parts[K]>): void {
  parts[name] = part as Parts[K]
  const view = waiting[0]
  if (!view) return
  if (name === 'camera' && view.camera) parts.camera?.show(view.camera)
  if (name === 'tabs' && view.tabs) parts.tabs?.show(view.tabs)
  if (name === 'file' && view.file) parts.file?.show(view.file)
}

export function currentPageView(): PageView {
  const { right, bottom, grouping } = useWorkspace.getState()
  const marker = targetKey(useSelection.getState().target)
  const [camera, tabs] = [parts.camera?.read(), parts.tabs?.read()]
  const { name: view } = useShownView.getState()
  const { exercise } = useExercise.getState()
  return {
    ...(exercise && { exercise }),
    ...(view !== homeView && { view }),
    ...(camera && { camera }),
    ...(grouping !== 'machine' && { grouping }),
    ...(tabs && { tabs }),
    right,
    bottom,
    ...(marker !== '' && { marker }),
  }
}

export function showPageView(view: PageView): void {
  const { camera, grouping, tabs, file, right, bottom, marker } = view
  waiting[0] = view
  if (view.view !== undefined) openView(view.view, false)
  if (right !== undefined || bottom !== undefined)
    changeWorkspace({ ...(right !== undefined && { right }), ...(bottom !== undefined && { bottom }) })
  // A camera position is valid only for the grouping with which it was saved.
  if (camera || grouping) changeWorkspace({ grouping: grouping ?? 'machine' })
  if (camera) parts.camera?.show(camera)
  if (tabs) parts.tabs?.show(tabs)
  if (file) parts.file?.show(file)
  if (marker !== undefined) select(targetOfKey(marker))
}

function targetOfKey(key: string): Target | undefined {
  const [, type, name = ''] = /^(object|component|machine|message):(.+)$/.exec(key) ?? []
  switch (type) {
    case 'object':
      return { type, uid: name }
    case 'component':
      return { type, id: name }
    case 'machine':
      return { type, name }
    case 'message':
      return /^\d{1,15}$/.test(name) ? { type, id: Number(name) } : undefined
    default:
      return undefined
  }
}
