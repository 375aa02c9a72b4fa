import { expect, it } from 'vitest'
import { evaluateSet, evaluateVimrc } from './vim-options.ts'

const options = {
  number: true,
  relativenumber: false,
  list: false,
  wrap: true,
  autoindent: false,
  paste: false,
  expandtab: true,
  tabstop: 8,
  shiftwidth: 2,
  softtabstop: 2,
}

it.each([
  ['nonu', { change: { number: false } }],
  ['rnu', { change: { relativenumber: true } }],
  ['ruler', { change: {} }],
  ['noruler', { isError: true }],
  ['list!', { change: { list: true } }],
  ['ts=2', { change: { tabstop: 2 } }],
  ['sw', { message: 'shiftwidth=2' }],
  ['ai?', { message: 'noautoindent' }],
  ['ts=0', { isError: true }],
  ['nu=1', { message: 'E474: Invalid argument: nu=1' }],
  ['spell', { message: expect.stringContaining('"spell" is not supported') }],
])(':set %s', (argument, expected) => {
  expect(evaluateSet(argument, options)).toMatchObject(expected)
})

it('applies the set lines of a .vimrc, and lists what has no effect', () => {
  const text =
    '" exam\nset nocompatible nonumber ts=2 " narrow\n:set ai cursorcolumn | syntax off\ncolorscheme desert\n'
  expect(evaluateVimrc(text, options)).toEqual({
    options: { ...options, number: false, tabstop: 2, autoindent: true },
    isColored: false,
    ignored: ['cursorcolumn', 'colorscheme desert'],
  })
})

it.each(['autocmd FileType yaml', 'au Filetype json,yaml', 'au BufRead,BufNewFile *.yaml,*.yml'])(
  'applies `%s` last, and only to YAML',
  (event) => {
    const text = `${event} setlocal ts=2 | set ai\nset ts=4`
    expect(evaluateVimrc(text, options, true)).toMatchObject({ options: { tabstop: 2, autoindent: true }, ignored: [] })
    expect(evaluateVimrc(text, options)).toMatchObject({ options: { tabstop: 4, autoindent: false }, ignored: [] })
  },
)
