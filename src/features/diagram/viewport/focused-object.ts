import { useSelection } from '../../../state/selection.ts'
import { useSpotlight } from '../../../state/spotlight.ts'

/** The uid of the selected object, else of the first spotlit one, else ''. */
export function focusedObject(): string {
  const { target } = useSelection.getState()
  if (target?.type === 'object') return target.uid
  return [...useSpotlight.getState().keys].find((key) => key.startsWith('object:'))?.slice('object:'.length) ?? ''
}

export function useFocusedObject(): string {
  useSelection(focusedObject)
  return useSpotlight(focusedObject)
}
