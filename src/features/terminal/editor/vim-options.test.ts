import { expect, it } from 'vitest'
import { evaluateSet, evaluateVimrc } from './vim-options.ts'

const options = {
  number: true,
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
