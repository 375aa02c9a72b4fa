// The step lists, as the worker last reported them.
import { create } from 'zustand'
import type { WalkthroughView } from '#workers/contract/walkthrough.ts'

type Walkthrough = {
  readonly view: WalkthroughView
  /** Why the last move failed. */
  readonly notice: 'stalled' | 'expired' | undefined
}

export const noWalkthrough: WalkthroughView = { lists: [], isStarting: false, outages: [] }

export const useWalkthrough = create<Walkthrough>(() => ({ view: noWalkthrough, notice: undefined }))

export function showWalkthrough(view: WalkthroughView): void {
  useWalkthrough.setState({ view, notice: undefined })
}

export function reportFailedMove(notice: 'stalled' | 'expired'): void {
  useWalkthrough.setState({ notice })
}
