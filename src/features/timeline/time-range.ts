// How much of the run the timeline shows, and whether its event lanes are open.
import { create } from 'zustand'

export const spansMs = { all: Number.POSITIVE_INFINITY, m10: 600_000, m1: 60_000 } as const

export const useTimeRange = create<{ readonly span: keyof typeof spansMs; readonly hasLanes: boolean }>(() => ({
  span: 'all',
  hasLanes: false,
}))

export function showLanes(hasLanes: boolean): void {
  useTimeRange.setState({ hasLanes })
}

export function selectSpan(span: keyof typeof spansMs): void {
  useTimeRange.setState({ span })
}
