import { create } from 'zustand'
import type { Target } from '../../workers/contract/target.ts'

export type OpenPopup = {
  readonly target: Target
  /** Where the target was drawn. The popup stays there, so that a button does not move between two presses. */
  readonly box: DOMRect
  readonly form: 'card' | 'menu'
  /** The action whose prompt is open. */
  readonly asked?: string
  /** Whether the card takes the focus, as it does after the menu. */
  readonly takesFocus?: true
}

export const useActionPopup = create<{ readonly popup: OpenPopup | undefined }>(() => ({ popup: undefined }))

const minRoomPx = 170

/** An element's box, if a card fits above or below it. */
export function boxWithRoom(element: Element | null | undefined): DOMRect | undefined {
  const box = element?.getBoundingClientRect()
  return box && Math.max(box.top, innerHeight - box.bottom) > minRoomPx ? box : undefined
}

export function showActions(popup: OpenPopup | undefined): void {
  useActionPopup.setState({ popup })
}
