import { useEffect } from 'react'
import { homeView, openView } from '../../../state/shown-view.ts'

/** Shows a step's view while the step is open. */
export function usePageView(view: string | undefined): void {
  useEffect(() => {
    if (view === undefined) return
    openView(view)
    return () => openView(homeView)
  }, [view])
}
