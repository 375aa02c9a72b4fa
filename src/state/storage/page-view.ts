// How the page is looked at, as far as a session or a link keeps it: camera, panels, the file in hand, what is selected.
// Each part is known by whoever shows it; they meet here.
import type { Target } from '../../../workers/contract/target.ts'
import { select, targetKey, useSelection } from '../views/selection.ts'
import { homeView, openView, useShownView } from '../views/shown-view.ts'
import { changeWorkspace, type Grouping, useWorkspace } from '../workspace.ts'

export type PageView = {
  /** The point of the chart in the middle, and how large it is drawn; absent: all of it is in sight. */
  readonly camera?: CameraView
  /** What lies together on the diagram; absent: pods by their machine alone. */
  readonly grouping?: Grouping
  readonly file?: { readonly name: string; readonly text: string }
  /** The name of a focused view; absent: the diagram. */
  readonly view?: string
  readonly right?: string
  readonly bottom?: string
  /** What is marked: `object:uid`, `component:worker-1/kubelet`. */
  readonly marker?: string
  /** The moment that is looked at, when it is not the end. */
  readonly atMs?: number
}
export type CameraView = { readonly x: number; readonly y: number; readonly zoom: number }

type Part<T> = { readonly read: () => T | undefined; readonly show: (value: T) => void }
type Parts = { camera?: Part<CameraView>; file?: Part<{ readonly name: string; readonly text: string }> }

const parts: Parts = {}
/** Asked for before the part was there to show it. */
const waiting: PageView[] = []

/** A part of the page says how it is looked at, and takes what it is to show. */
export function offerPart<K extends keyof Parts>(name: K, part: NonNullable<Parts[K]>): void {
  parts[name] = part as Parts[K]
  const view = waiting[0]
  if (!view) return
  if (name === 'camera' && view.camera) parts.camera?.show(view.camera)
  if (name === 'file' && view.file) parts.file?.show(view.file)
}

/** Opens a text in a tab of the editor, or selects the tab that has it. */
export function showFile(name: string, text: string): void {
  parts.file?.show({ name, text })
}

export function currentPageView(): PageView {
  const { right, bottom, grouping } = useWorkspace.getState()
  const marker = targetKey(useSelection.getState().target)
  const [camera, file] = [parts.camera?.read(), parts.file?.read()]
  const { name: view } = useShownView.getState()
  return {
    ...(view !== homeView && { view }),
    ...(camera && { camera }),
    ...(grouping !== 'machine' && { grouping }),
    ...(file && { file }),
    right,
    bottom,
    ...(marker !== '' && { marker }),
  }
}

export function showPageView(view: PageView): void {
  const { camera, grouping, file, right, bottom, marker } = view
  waiting[0] = view
  if (view.view !== undefined) openView(view.view)
  if (right !== undefined || bottom !== undefined)
    changeWorkspace({ ...(right !== undefined && { right }), ...(bottom !== undefined && { bottom }) })
  // A camera looks at one arrangement.
  if (camera || grouping) changeWorkspace({ grouping: grouping ?? 'machine' })
  if (camera) parts.camera?.show(camera)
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
