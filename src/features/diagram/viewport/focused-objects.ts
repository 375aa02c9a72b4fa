import { useSpotlight } from '#src/state/narration/spotlight.ts'
import { useSelection } from '#src/state/views/selection.ts'

/** The uids of the spotlit objects, then that of the selected one. The diagram makes room for them in this order. */
export function focusedObjects(): readonly string[] {
  const { target } = useSelection.getState()
  const spotlit = [...useSpotlight.getState().keys].flatMap((key) => /^object:(.*)/.exec(key)?.[1] ?? [])
  return target?.type === 'object' ? [...spotlit, target.uid] : spotlit
}

export function useFocusedObjects(): readonly string[] {
  useSelection(() => focusedObjects().join())
  useSpotlight(({ keys }) => keys)
  return focusedObjects()
}
