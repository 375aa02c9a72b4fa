// File modes as chmod reads them and ls shows them.
import type { Stat } from '../../fs/file-system.ts'

const masks: Readonly<Record<string, number>> = { u: 0o4700, g: 0o2070, o: 0o1007, a: 0o7777 }
const bits: Readonly<Record<string, number>> = { r: 0o444, w: 0o222, x: 0o111, s: 0o6000, t: 0o1000 }
const shifts: Readonly<Record<string, number>> = { u: 6, g: 3, o: 0 }

/** Applies `644` or `u+x,go-w` to a mode. Undefined if the text is not a mode. */
export function applyMode(text: string, current: number, isDirectory: boolean, umask: number): number | undefined {
  if (/^0*[0-7]{1,4}$/.test(text))
    return Number.parseInt(text, 8) | (isDirectory && text.length < 5 ? current & 0o6000 : 0)
  let mode = current
  for (const clause of text.split(',')) {
    const [, who, actions = ''] = /^([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)$/.exec(clause) ?? []
    if (who === undefined) return undefined
    const affected = [...(who || 'a')].reduce((all, letter) => all | (masks[letter] ?? 0), 0)
    for (const [, operator, letters = ''] of actions.matchAll(/([-+=])(\w*)/g)) {
      let value = 0
      for (const letter of letters) {
        const shift = shifts[letter]
        if (letter === 'X') value |= isDirectory || mode & 0o111 ? 0o111 : 0
        else value |= shift === undefined ? (bits[letter] ?? 0) : ((mode >> shift) & 7) * 0o111
      }
      value &= who === '' ? ~umask : affected
      mode = operator === '+' ? mode | value : operator === '-' ? mode & ~value : (mode & ~affected) | value
    }
  }
  return mode
}

/** `drwxr-xr-x`. */
export function modeString({ type, mode }: Pick<Stat, 'type' | 'mode'>): string {
  const triples = [6, 3, 0].map((shift) => {
    const [own, special] = [mode >> shift, shift === 0 ? 't' : 's']
    const execute = mode & (0o1000 << (shift / 3)) ? (own & 1 ? special : special.toUpperCase()) : own & 1 ? 'x' : '-'
    return `${own & 4 ? 'r' : '-'}${own & 2 ? 'w' : '-'}${execute}`
  })
  return { file: '-', directory: 'd', symlink: 'l', device: 'c' }[type] + triples.join('')
}
