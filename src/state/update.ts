// A newer build of the page that is waiting to be activated.
import { create } from 'zustand'

type Update = {
  /** Activates the new build. Undefined if there is none. */
  readonly update: (() => void) | undefined
  /** The user has accepted the update. */
  readonly isWanted: boolean
}

export const useUpdate = create<Update>(() => ({ update: undefined, isWanted: false }))

export function takeUpdate(): void {
  useUpdate.setState({ isWanted: true })
  useUpdate.getState().update?.()
}

export function dismissUpdate(): void {
  useUpdate.setState({ update: undefined })
}

export function offerUpdate(update: () => void): void {
  useUpdate.setState({ update })
}
