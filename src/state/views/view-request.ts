// Requests from actions to views that they cannot import, such as fitting the diagram, focusing the search or revealing a target.
import { create } from 'zustand'

export type ViewRequest =
  | { readonly type: 'fit' }
  | { readonly type: 'zoom'; readonly factor: number }
  | { readonly type: 'search' }
  /** Toggles the legend. */
  | { readonly type: 'legend' }
  /** Moves the cursor to a line of the user's file. */
  | { readonly type: 'source'; readonly file: string; readonly line: number }
  | { readonly type: 'lesson-source'; readonly line: number }
  /** Pans the diagram to a target. `key` is its `targetKey`. */
  | { readonly type: 'reveal'; readonly key: string }

export const useViewRequest = create<{ readonly request: ViewRequest | undefined; readonly count: number }>(() => ({
  request: undefined,
  count: 0,
}))

export function requestView(request: ViewRequest): void {
  useViewRequest.setState((state) => ({ request, count: state.count + 1 }))
}

export function clearViewRequest(): void {
  useViewRequest.setState({ request: undefined })
}
