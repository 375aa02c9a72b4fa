import type { Terminal } from '@xterm/xterm'

/** Scrolls with a vertical swipe, which xterm.js 6 ignores. A swipe that starts at the end of the scrollback moves the page. */
export function scrollByTouch(terminal: Terminal): void {
  const screen = terminal.element?.querySelector<HTMLElement>('.xterm-screen')
  if (!screen) return
  let swipe: { readonly x: number; readonly y: number; readonly line: number; isTaken?: boolean } | undefined
  const start = ({ touches }: TouchEvent): void => {
    const touch = touches.length === 1 ? touches[0] : undefined
    swipe = touch && { x: touch.clientX, y: touch.clientY, line: terminal.buffer.active.viewportY }
  }
  const move = (event: TouchEvent): void => {
    const [touch] = event.touches
    if (!swipe || !touch) return
    const down = touch.clientY - swipe.y
    const hasRoom = down > 0 ? swipe.line > 0 : swipe.line < terminal.buffer.active.baseY
    swipe.isTaken ||= event.cancelable && hasRoom && Math.abs(down) > Math.abs(touch.clientX - swipe.x)
    if (!swipe.isTaken) return
    if (event.cancelable) event.preventDefault()
    terminal.scrollToLine(Math.max(0, swipe.line - Math.round((down * terminal.rows) / screen.clientHeight)))
  }
  screen.addEventListener('touchstart', start, { passive: true })
  screen.addEventListener('touchmove', move, { passive: false })
}
