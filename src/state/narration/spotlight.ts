// What the diagram emphasizes. Keys are `targetKey`s: `component:worker-1/kubelet`, `machine:worker-1`, `object:UID`.
import { create } from 'zustand'

type Spotlight = {
  /** The presenter's spotlight, which darkens the whole page; '' for none. */
  readonly key: string
  /** What the current step, tour stop or explanation is about. The first key is the subject. */
  readonly keys: ReadonlySet<string>
  /** Whether everything else is dimmed. Explanations and lessons only outline their keys. */
  readonly isDimmed: boolean
}

type Source = 'tour' | 'step' | 'explanation' | 'lesson'

/** The most recent request is last. */
const requests = new Map<Source, readonly string[]>()

export const useSpotlight = create<Spotlight>(() => ({ key: '', keys: new Set(), isDimmed: false }))

export function lightUp(key: string): void {
  useSpotlight.setState({ key })
}

/** Replaces one source's keys. The latest request wins; an empty one brings back the one before. */
export function setSpotlight(source: Source, keys: readonly string[]): void {
  if (keys.join() === (requests.get(source) ?? []).join()) return
  requests.delete(source)
  if (keys.length > 0) requests.set(source, keys)
  const active = [...requests.keys()].at(-1)
  useSpotlight.setState({
    keys: new Set(active && requests.get(active)),
    isDimmed: active === 'tour' || active === 'step',
  })
}
