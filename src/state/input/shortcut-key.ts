// Which character a key press stands for in a shortcut, whatever the keyboard's layout.
import { usePreferences } from '../preferences.ts'

type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey'>

const signs: Readonly<Record<string, string>> = {
  Comma: ',',
  Period: '.',
  BracketLeft: '[',
  BracketRight: ']',
  Backslash: '\\',
}
/** Such as `ㅣ` and `д`. Windows reports `Process` for a key that an input method has taken. */
const otherScript = /^(Process|₩|(?!\p{Script=Latin})[\p{L}\p{M}])$/u

/** The event's `key`. In a layout without Latin letters, it is the character at that position of a US keyboard. */
export function latinKey({ key, code, shiftKey }: KeyPress): string {
  if (!otherScript.test(key)) return key
  if (!code.startsWith('Key')) return signs[code] ?? key
  return shiftKey ? code.slice(3) : code.slice(3).toLowerCase()
}

/** For a key without Ctrl or ⌘. Empty for a character if the user has turned single-key shortcuts off (WCAG 2.1.4). */
export function shortcutKey(event: KeyPress): string {
  const key = latinKey(event)
  return key.length === 1 && !usePreferences.getState().hasSingleKeys ? '' : key
}
