/** A ref for a button that takes the place of one that had the keyboard focus. */
export function focusIfLost(button: HTMLButtonElement | null): void {
  if (document.activeElement === document.body) button?.focus()
}
