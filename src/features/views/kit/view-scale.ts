import { createContext, useContext } from 'react'

export const ViewScaleContext = createContext(1)

/** Screen px per px of the view, which is drawn larger in a large pane. */
export function useViewScale(): number {
  return useContext(ViewScaleContext)
}
