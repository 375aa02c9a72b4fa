// What the header's controls and the map share.
import { create } from 'zustand'

type MapState = {
  readonly search: string
  /** The user's choice. Without one, the side column is open if it leaves the map enough room. */
  readonly isSideChosen: boolean | undefined
  readonly isSideOpen: boolean
}

export const useMapState = create<MapState>(() => ({ search: '', isSideChosen: undefined, isSideOpen: false }))
