// The parts that a lesson or a figure has opened. The diagram and the captions both follow them.
import { create } from 'zustand'
import type { Parts } from '#lesson/parts.ts'

export const usePartChoice = create<{ readonly listed: Parts; readonly showsEverything: boolean }>(() => ({
  listed: undefined,
  showsEverything: false,
}))

export function useDrawnParts(): Parts {
  return usePartChoice(({ listed, showsEverything }) => (showsEverything ? undefined : listed))
}

export function listParts(listed: Parts): void {
  // An equal list must not lay the diagram out again.
  if (listed?.join() !== usePartChoice.getState().listed?.join()) usePartChoice.setState({ listed })
}

export function showEverything(showsEverything: boolean): void {
  usePartChoice.setState({ showsEverything })
}
