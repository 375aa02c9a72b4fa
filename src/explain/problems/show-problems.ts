import { requestProblemColumn } from '../../state/views/problem-column.ts'
import { openView, useShownView } from '../../state/views/shown-view.ts'

/** Opens the map, with its list of problems in sight. */
export function showProblems(): void {
  if (!/^app(:|$)/.test(useShownView.getState().name)) openView('app')
  requestProblemColumn()
}
