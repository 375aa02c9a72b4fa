// Input from an input method, in place of xterm.js's own handling. That reads the text area in timers, so when key events
// queue up on a busy machine, it loses or repeats Hangul syllables. Here, every change is sent within its event.
import type { Terminal } from '@xterm/xterm'

/** The `keyCode` of a key that an input method has taken. */
const processKey = 229
const modifierKey = /^(Shift|Control|Alt|AltGraph|Meta|CapsLock)$/

/** Call it once the terminal is open. */
export function handleInputMethod(terminal: Terminal): void {
  const { element, textarea } = terminal
  if (!element || !textarea) return
  const preview = Object.assign(document.createElement('span'), {
    className: 'terminal-composition',
    ariaHidden: 'true',
  })
  textarea.after(preview)
  let isComposing = false
  /** Whether the input method has the latest key. xterm.js sends all other keys. */
  let hasKey = false
  /** The part of the text area's value that needs no sending. */
  let sent = ''
  const commit = (): void => {
    const data = keysBetween(sent, textarea.value)
    sent = textarea.value
    isComposing = false
    preview.textContent = ''
    if (data !== '') terminal.input(data)
  }
  const placePreview = (): void => {
    if (!isComposing) return
    const { left, top, lineHeight } = textarea.style
    Object.assign(preview.style, { left, top, lineHeight, fontSize: `${terminal.options.fontSize}px` })
  }
  const on = <Type extends keyof HTMLElementEventMap>(
    type: Type,
    listener: (event: HTMLElementEventMap[Type]) => void,
  ): void => element.addEventListener(type, listener, true)

  for (const type of ['compositionstart', 'compositionupdate', 'compositionend'] as const)
    on(type, (event) => event.stopPropagation())
  on('compositionstart', () => {
    isComposing = true
    hasKey = true
    sent = textarea.value
    terminal.scrollToBottom()
  })
  on('compositionupdate', ({ data }) => {
    if (isComposing) preview.textContent = data
    placePreview()
  })
  // xterm.js empties the text area when it loses the focus.
  for (const type of ['compositionend', 'blur'] as const) on(type, () => isComposing && commit())
  on('keydown', (event) => {
    if (modifierKey.test(event.key)) return
    hasKey = event.keyCode === processKey
    if (hasKey) event.stopPropagation()
    else if (isComposing) commit()
  })
  for (const type of ['keypress', 'paste'] as const)
    on(type, () => {
      hasKey = false
    })
  on('beforeinput', () => {
    if (!isComposing) sent = textarea.value
  })
  on('input', (event) => {
    if (!hasKey) return
    event.stopPropagation()
    if (!isComposing) commit()
  })
  terminal.onCursorMove(placePreview)
}

/** The Backspaces and characters that turn one text into another. A phone's keyboard also rewrites earlier letters. */
function keysBetween(before: string, after: string): string {
  const [old, next] = [Array.from(before), Array.from(after)]
  let common = 0
  while (common < old.length && old[common] === next[common]) common++
  return '\x7f'.repeat(old.length - common) + next.slice(common).join('')
}
