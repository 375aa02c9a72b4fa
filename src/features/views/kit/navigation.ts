import { createContext } from 'react'

/** False in the widget, which has no editor, branches or first screen for a view to lead to. */
export const NavigationContext = createContext(true)
