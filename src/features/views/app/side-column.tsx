import type { ReactNode } from 'react'
import type { ViewProps } from '../kit/view-definition.ts'

/** Beside the map, or below it in a narrow pane. It stays mounted while it is collapsed. */
export function SideColumn(_props: ViewProps<'app'>): ReactNode {
  return null
}
