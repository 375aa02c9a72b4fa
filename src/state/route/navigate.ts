import { enqueueRequest } from '../requests.ts'
import type { Route } from './route.ts'

/** Goes to a lesson's step or a view, or with `{}` to the playground. Back returns to the current place. */
export function navigate(route: Pick<Route, 'lesson' | 'step' | 'isTalk'> | Pick<Route, 'view'>): void {
  enqueueRequest('route', route)
}

/** Loads the page anew, by default at the site's own address. */
export function loadPage(query = ''): void {
  location.replace(location.pathname + query)
}
