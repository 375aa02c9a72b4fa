// The tour: whether it is under way, and whether this browser has seen it.
import { create } from 'zustand'
import { changeWorkspace } from '../workspace.ts'

const key = 'wheelhouse.toured'

type Tour = {
  readonly isOpen: boolean
  readonly stop: number
  /** The newest step list from before the last stop started one. */
  readonly lastListId?: number | undefined
}

export const useTour = create<Tour>(() => ({ isOpen: false, stop: 0 }))

export function startTour(): void {
  rememberTour()
  changeWorkspace({ phone: 'diagram' })
  useTour.setState({ isOpen: true, stop: 0 })
}

export function endTour(): void {
  useTour.setState({ isOpen: false })
}

/** True once it was taken or turned down, and where nothing can be remembered: an invitation that comes each time annoys. */
export function isTourKnown(): boolean {
  try {
    return localStorage.getItem(key) !== null
  } catch {
    return true
  }
}

export function rememberTour(): void {
  try {
    localStorage.setItem(key, '1')
  } catch {
    // No storage: then there was no invitation either.
  }
}

export function dismissTourEnd(): void {
  useTour.setState({ lastListId: undefined })
}

export function goToTourStop(stop: number): void {
  useTour.setState({ stop })
}

export function expectTourEnd(lastListId: number): void {
  useTour.setState({ lastListId })
}
