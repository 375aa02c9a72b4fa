import type { ReactNode } from 'react'
import { FocusedView } from '../src/features/views/focused-view.tsx'

/** A focused view that fills its place in the widget. */
export function WidgetFocusedView({ name }: { readonly name: string }): ReactNode {
  return (
    <div style={{ position: 'relative', height: '100%' }}>
      <FocusedView name={name} hasNavigation={false} />
    </div>
  )
}
