import type { Key } from './keys.ts'
import type { LineState } from './line-editor.ts'

/** What a screen reader says for this key in a text field. It echoes typed characters by itself. */
export function spokenEdit(key: Key, before: LineState, after: LineState): string {
  if (after.search) return after.text === before.text ? '' : after.text
  if (key.type !== 'press') return ''
  const rest = after.text.slice(after.cursor)
  if (/^(older|newer|yank|last-argument)$/.test(key.name)) return after.text
  if (/^(left|right|home|delete)$/.test(key.name)) return /^./u.exec(rest)?.[0] ?? ''
  if (key.name === 'word-left' || key.name === 'word-right') return /\S+/.exec(rest)?.[0] ?? ''
  const isDeletion = key.name === 'backspace' || key.name.startsWith('kill-')
  return isDeletion ? before.text.slice(after.cursor, before.text.length - rest.length) : ''
}
