import { createContext } from 'react'

/** The free part of the row of tabs above a panel. A panel can render its toolbar there and save a row. */
export const ToolbarSlot = createContext<HTMLElement | null>(null)
