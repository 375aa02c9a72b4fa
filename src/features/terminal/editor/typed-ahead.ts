// Presses the keys that were typed into the terminal before the editor appeared.
import { flushSync } from 'react-dom'
import { type KeyName, readKeys } from '../keys.ts'
import type { EditorBuffer } from './editor-buffer.ts'

/** Vim's command line reads `keyCode`. */
type Press = { readonly key: string; readonly keyCode?: number; readonly ctrlKey?: boolean; readonly altKey?: boolean }

const namedKeys: Partial<Record<KeyName, Press>> = {
  enter: { key: 'Enter', keyCode: 13 },
  escape: { key: 'Escape', keyCode: 27 },
  tab: { key: 'Tab', keyCode: 9 },
  backspace: { key: 'Backspace', keyCode: 8 },
  delete: { key: 'Delete' },
  left: { key: 'ArrowLeft' },
  right: { key: 'ArrowRight' },
  older: { key: 'ArrowUp' },
  newer: { key: 'ArrowDown' },
  home: { key: 'Home' },
  end: { key: 'End' },
}

/** Keys that follow the command to quit are left for the shell. */
export async function pressTypedAhead(buffer: EditorBuffer, pane: Element): Promise<void> {
  for (;;) {
    // A key may have answered one prompt and so opened the next. Only a microtask passes, so no live key comes in between.
    await Promise.resolve()
    flushSync(() => {})
    const data = buffer.file.isOpen ? buffer.file.takeKey() : undefined
    if (data === undefined) return
    for (const action of actionsOf(data)) {
      const target = pane.querySelector(':focus') ?? pane.querySelector('input') ?? buffer.view.contentDOM
      if (typeof action === 'string') insert(buffer, target, action)
      else press(buffer, target, action)
    }
  }
}

/** A string is pasted text. */
function actionsOf(data: string): (Press | string)[] {
  const code = data.charCodeAt(0)
  if (data.length === 1 && code < 32 && !'\r\t\x1b'.includes(data))
    return [{ key: String.fromCharCode(code + 64).toLowerCase(), ctrlKey: true }]
  if (data.length === 2 && code === 27) return [{ key: data.slice(1), altKey: true }]
  return readKeys(data).flatMap<Press | string>((key) => {
    if (key.type === 'paste') return key.text
    return key.type === 'text' ? [...key.text].map((character) => ({ key: character })) : (namedKeys[key.name] ?? [])
  })
}

function press(buffer: EditorBuffer, target: Element, init: Press): void {
  const event = new KeyboardEvent('keydown', { ...init, bubbles: true, cancelable: true })
  Object.defineProperty(event, 'keyCode', { value: init.keyCode ?? 0 })
  if (!target.dispatchEvent(event) || init.ctrlKey || init.altKey) return
  // A synthetic event has no default action.
  if ([...init.key].length === 1) insert(buffer, target, init.key)
  else if (init.key === 'Backspace' && target instanceof HTMLInputElement) target.value = target.value.slice(0, -1)
}

function insert({ view }: EditorBuffer, target: Element, text: string): void {
  if (target instanceof HTMLInputElement) target.value += target.readOnly ? '' : text
  else if (target === view.contentDOM)
    view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.type', scrollIntoView: true })
}
