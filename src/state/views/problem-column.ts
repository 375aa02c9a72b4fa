import { create } from 'zustand'

/** Counts the requests to reveal the map's list of problems. The map may not be loaded yet when one is made. */
export const useProblemColumn = create<{ readonly requests: number }>(() => ({ requests: 0 }))

export function requestProblemColumn(): void {
  useProblemColumn.setState(({ requests }) => ({ requests: requests + 1 }))
}

export function clearProblemColumnRequests(): void {
  useProblemColumn.setState({ requests: 0 })
}
