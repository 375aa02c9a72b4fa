// How ex commands are added to the Vim binding.
import type { EditorView } from '@codemirror/view'
import { Vim } from '@replit/codemirror-vim'
import type { EditorBuffer } from './editor-buffer.ts'

/** Line numbers from 1, both included. */
export type LineRange = { readonly first: number; readonly last: number }

export type Call = {
  readonly name: string
  readonly argument: string
  readonly isForced: boolean
  readonly range?: LineRange
}

export const vimBuffers: WeakMap<EditorView, EditorBuffer> = new WeakMap()

/** Names are written as in Vim's help: `w[rite]`. */
export function define(names: string, run: (buffer: EditorBuffer, call: Call) => unknown): void {
  for (const pattern of names.split(' ')) {
    const name = pattern.replace(/[[\]]/g, '')
    // The binding has its own `move`, for `:12`. It matches names by prefix, so a longer one avoids replacing that.
    Vim.defineEx(name === 'move' ? 'move-lines' : name, pattern.replace(/\[.*/, ''), (cm, params) => {
      const buffer = vimBuffers.get(cm.cm6)
      const { line, lineEnd = line } = params
      // The binding leaves it undefined if there is no argument.
      const rest = params.argString ?? ''
      const ends = line === undefined ? undefined : [line + 1, (lineEnd ?? line) + 1]
      const range = ends && { first: Math.min(...ends), last: Math.max(...ends) }
      if (!buffer) return
      // An earlier error would read as this command's.
      buffer.report('')
      if (range && (range.first < 0 || range.last > buffer.view.state.doc.lines))
        buffer.report('E16: Invalid range', true)
      else
        run(buffer, {
          name,
          argument: rest.replace(/^!/, '').trim(),
          isForced: rest.startsWith('!'),
          ...(range && { range }),
        })
    })
  }
}

export function currentLine({ view: { state } }: EditorBuffer): LineRange {
  const { number } = state.doc.lineAt(state.selection.main.head)
  return { first: number, last: number }
}

export function allLines({ view }: EditorBuffer): LineRange {
  return { first: 1, last: view.state.doc.lines }
}

export function linesOf({ view }: EditorBuffer, { first, last }: LineRange): string[] {
  return [...view.state.doc.iterLines(Math.max(first, 1), Math.max(last, 1) + 1)]
}

/** Replaces `count` lines after line `after`, which may be 0. */
export function spliceLines(buffer: EditorBuffer, after: number, count: number, lines: readonly string[]): void {
  const { doc } = buffer.view.state
  const isAtEnd = after + count >= doc.lines
  // The document has no final newline, so lines at its end take the one before them.
  const changes = isAtEnd
    ? after === 0
      ? { from: 0, to: doc.length, insert: lines.join('\n') }
      : { from: doc.line(after).to, to: doc.length, insert: lines.map((line) => `\n${line}`).join('') }
    : { from: doc.line(after + 1).from, to: doc.line(after + count + 1).from, insert: textOf(lines) }
  buffer.view.dispatch({ changes })
}

export function textOf(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('')
}
