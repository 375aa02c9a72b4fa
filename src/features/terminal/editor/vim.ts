// vi: the Vim binding supplies modes, motions, registers and substitution. This adds the commands that need a file.
import type { EditorView } from '@codemirror/view'
import { type ExParams, getCM, Vim, vim } from '@replit/codemirror-vim'
import type { EditedFile } from '../edited-file.ts'
import { EditorBuffer } from './editor-buffer.ts'
import { evaluateSet } from './vim-options.ts'

type Call = {
  readonly argument: string
  readonly isForced: boolean
  readonly range?: Pick<ExParams, 'line' | 'lineEnd'>
}

const buffers = new WeakMap<EditorView, EditorBuffer>()
const unsaved = 'E37: No write since last change (add ! to override)'

export function openVim(file: EditedFile, host: string): EditorBuffer {
  const buffer = new EditorBuffer(file, host, () => vim())
  buffers.set(buffer.view, buffer)
  getCM(buffer.view)?.on('vim-mode-change', ({ mode, subMode = '' }: { mode: string; subMode?: string }) => {
    const name = `${mode} ${subMode.replace('wise', '')}`.trim().toUpperCase()
    buffer.status.setState({ mode: mode === 'normal' ? '' : name })
  })
  return buffer
}

/** Presses Escape and runs an ex command, if one is given. For buttons. */
export function runVimCommand({ view }: EditorBuffer, command?: string): void {
  const cm = getCM(view) as Parameters<typeof Vim.handleEx>[0]
  view.focus()
  Vim.handleKey(cm, '<Esc>', 'user')
  if (command) Vim.handleEx(cm, command)
}

async function write(buffer: EditorBuffer, { argument, isForced, range }: Call, quit: boolean): Promise<void> {
  const path = argument || buffer.file.path
  if (/^[!>+]|\|/.test(argument)) return buffer.report(`":w ${argument}" is not supported. Use :w or :w FILE.`, true)
  if (path === '') return buffer.report('E32: No file name', true)
  const lines = buffer.text.split(/(?<=\n)/)
  const text = range ? lines.slice(range.line, (range.lineEnd ?? range.line) + 1).join('') : buffer.text
  if (text !== buffer.text && path === buffer.file.path && !isForced)
    return buffer.report('E140: Use ! to write partial buffer', true)
  const error = await buffer.write(path, quit, text)
  if (error) buffer.report(`"${path}" E212: Can't open file for writing: ${error}`, true)
  else buffer.report(`"${path}" ${text.split('\n').length - 1}L, ${new Blob([text]).size}B written`)
}

function quit(buffer: EditorBuffer, { isForced }: Call): void {
  if (buffer.isModified && !isForced) buffer.report(unsaved, true)
  else buffer.quit()
}

function revert(buffer: EditorBuffer, { argument, isForced }: Call): void {
  if (argument !== '') buffer.report('":e FILE" is not supported. Open the file in another terminal tab.', true)
  else if (buffer.isModified && !isForced) buffer.report(unsaved, true)
  else buffer.setText(buffer.file.savedText)
}

function set(buffer: EditorBuffer, { argument }: Call): void {
  for (const word of argument.split(/\s+/)) {
    const result = evaluateSet(word, buffer.options)
    if ('change' in result) buffer.configure(result.change)
    else buffer.report(result.message, result.isError)
  }
}

/** Names are written as in Vim's help: `w[rite]`. */
function define(names: string, run: (buffer: EditorBuffer, call: Call) => unknown): void {
  for (const name of names.split(' '))
    Vim.defineEx(name.replace(/[[\]]/g, ''), name.replace(/\[.*/, ''), (cm, params) => {
      const buffer = buffers.get(cm.cm6)
      const rest = params.argString ?? ''
      const call: Call = {
        argument: rest.replace(/^!/, '').trim(),
        isForced: rest.startsWith('!'),
        ...(params.line !== undefined && { range: params }),
      }
      if (buffer) run(buffer, call)
    })
}

define('w[rite] wa[ll] up[date]', (buffer, call) => write(buffer, call, false))
define('wq wqa[ll]', (buffer, call) => write(buffer, call, true))
define('x[it] xa[ll] exi[t]', (buffer, call) => (buffer.isModified ? write(buffer, call, true) : buffer.quit()))
define('q[uit] qa[ll]', quit)
define('cq[uit]', (buffer) => buffer.quit(1))
define('e[dit]', revert)
define('se[t] setl[ocal]', set)
Vim.map('ZZ', ':x<CR>', 'normal')
Vim.map('ZQ', ':q!<CR>', 'normal')
// Vim's pattern syntax instead of JavaScript's.
Vim.setOption('pcre', false)
