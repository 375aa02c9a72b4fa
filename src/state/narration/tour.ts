// Whether the tour is in progress, and whether it has been offered in this browser.
import { create } from 'zustand'
import { changeWorkspace } from '../workspace.ts'

const key = 'wheelhouse.toured'

type Tour = {
  readonly isOpen: boolean
  readonly stop: number
  /** The ID of the newest step list before the tour's last stop started its own. */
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

/** True once the tour was taken or declined. Also true without storage, so that the invitation does not appear on every visit. */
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
    // Without storage, no invitation was shown.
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
