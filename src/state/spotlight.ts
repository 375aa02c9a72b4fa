// What the diagram emphasizes. Keys are `targetKey`s: `component:worker-1/kubelet`, `machine:worker-1`, `object:UID`.
import { create } from 'zustand'

type Spotlight = {
  /** The presenter's spotlight, which darkens the whole page; '' for none. */
  readonly key: string
  /** What the current step, tour stop or explanation is about. The first key is the subject. */
  readonly keys: ReadonlySet<string>
  /** Whether everything else is dimmed. An explanation only outlines its keys. */
  readonly isDimmed: boolean
}

/** Highest priority first. */
const sources = ['tour', 'step', 'explanation'] as const
type Source = (typeof sources)[number]

const requests = new Map<Source, readonly string[]>()

export const useSpotlight = create<Spotlight>(() => ({ key: '', keys: new Set(), isDimmed: false }))

export function lightUp(key: string): void {
  useSpotlight.setState({ key })
}

/** Replaces one source's keys. With none, the next source shows again. */
export function setSpotlight(source: Source, keys: readonly string[]): void {
  if (keys.join() === (requests.get(source) ?? []).join()) return
  requests.set(source, keys)
  const active = sources.find((each) => (requests.get(each) ?? []).length > 0)
  useSpotlight.setState({
    keys: new Set(active && requests.get(active)),
    isDimmed: active !== undefined && active !== 'explanation',
  })
}
