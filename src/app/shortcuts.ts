// Maps key presses to actions wherever the focus is; text input is never treated as a shortcut.
// No plain letter is one either, because it is usually the start of a command that was meant for the terminal.

import type { Action } from '../state/action.ts'
import { isAvailable } from '../state/action.ts'
import { holdKey } from '../state/input/held-keys.ts'
import { latinKey, shortcutKey } from '../state/input/shortcut-key.ts'
import { can } from '../state/mode/use-can.ts'
import { enqueueRequest, takeRequests, useRequests } from '../state/requests.ts'
import { closeOverlay, showPanel, useWorkspace } from '../state/workspace.ts'
import { finishPress } from '../ui/answer-press.ts'

type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey'>

/** A button is not among them: it uses no letter, and each Space of a command would press it. */
const controls = 'input, [role=slider], [role=separator], [role=menu], [role=listbox], [role=tree], [role=dialog]'

/** A slash this soon after a period continues a path, such as `./deploy.sh`. */
const pathGapMs = 1000

export function listenToShortcuts(actions: readonly Action[]): () => void {
  const byKeys = new Map(actions.flatMap((action) => (action.keys ? [[action.keys, action] as const] : [])))
  let periods = { text: '', atMs: 0 }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.defaultPrevented || event.isComposing) return
    if (useWorkspace.getState().overlay === 'palette' && !isTyping(event.target) && !isModified(event))
      return holdForPalette(event)
    const keys = keysOf(event)
    const before = event.timeStamp - periods.atMs < pathGapMs ? periods.text : ''
    // Some layouts have the slash behind Shift.
    if (event.key !== 'Shift') periods = { text: keys === '.' ? `${before}.`.slice(-2) : '', atMs: event.timeStamp }
    if (/^\p{L}$/u.test(keys))
      return void redirectToTerminal(event, /^\p{Script=Latin}$/u.test(event.key) ? event.key : '')
    if (
      (keys === '~' || (keys === '/' && before !== '')) &&
      redirectToTerminal(event, keys === '/' ? `${before}/` : keys)
    )
      return
    const edit = actions.find(({ editKeys }) =>
      editKeys?.includes(event.shiftKey ? keys.replace(' ', ' Shift ') : keys),
    )
    const action = edit ?? byKeys.get(keys)
    const isGlobal = isModified(event) && !edit
    if (!action || (!isGlobal && (isTyping(event.target) || document.querySelector('dialog[open]')))) return
    if (!isAvailable(action)) return
    // Space presses the button that has the focus; it must not do two things at once.
    if (event.key === ' ' && event.target instanceof HTMLElement && event.target.closest('button, summary, label, a'))
      return
    event.preventDefault()
    action.perform()
  }
  document.addEventListener('keydown', onKeyDown)
  return () => document.removeEventListener('keydown', onKeyDown)
}

/**
 * Returns whether it took the key. `text` and the keys that follow are held until the terminal has the focus: see `holdTerminalKeys`.
 * A letter of an input method has no text, because that composes none outside a field.
 */
function redirectToTerminal(event: KeyboardEvent, text: string): boolean {
  const target = event.target instanceof Element ? event.target : document.body
  if (!can('redirectTyping') || isTyping(target) || useWorkspace.getState().overlay) return false
  // What the picture draws can be a button too.
  if (document.querySelector('dialog[open]') || (target.closest(controls) && !target.closest('.diagram-pane')))
    return false
  event.preventDefault()
  if (text !== '') holdKey(text)
  showPanel('bottom', 'terminal')
  enqueueRequest('terminalFocus', 'redirected')
  return true
}

/** Until the palette's field has the focus, the keys of a query must not act as shortcuts or reach the terminal. */
function holdForPalette(event: KeyboardEvent): void {
  if (event.key === 'Escape') {
    takeRequests('paletteKey')
    closeOverlay()
  } else if (event.key.length === 1 || event.key === 'Backspace') {
    event.preventDefault()
    enqueueRequest('paletteKey', event.key, Number.POSITIVE_INFINITY)
  }
}

/** Whether the user has asked for the terminal, which will take the focus once it has loaded. */
export function isTerminalPending(): boolean {
  // The press that asks for it may not have been painted yet.
  finishPress()
  const { bottom, isBottomOpen, isStage } = useWorkspace.getState()
  if (bottom !== 'terminal' || !isBottomOpen || isStage) return false
  const { terminalFocus, command = [] } = useRequests.getState()
  return terminalFocus !== undefined || command.some(({ typed }) => !typed?.isAutomatic)
}

/** `Mod K`, `Space`, `.`; `Mod` is Ctrl, or ⌘ on Apple devices. */
export function keysOf(event: KeyPress): string {
  const key = isModified(event) ? latinKey(event) : shortcutKey(event)
  const name = key === ' ' ? 'Space' : key.length === 1 && isModified(event) ? key.toUpperCase() : key
  return [isModified(event) && 'Mod', event.altKey && !isTypedWithAlt(event) && 'Alt', name].filter(Boolean).join(' ')
}

function isModified(event: KeyPress): boolean {
  return (event.ctrlKey && !isTypedWithAlt(event)) || event.metaKey
}

/** Many layouts have these signs behind Option or AltGr, which Windows reports as Ctrl and Alt. */
function isTypedWithAlt({ key, altKey }: KeyPress): boolean {
  return altKey && /^[[\]\\]$/.test(key)
}

function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable ||
      target.matches('input:not([type=checkbox],[type=radio]), textarea, select, [data-typing] *'))
  )
}
