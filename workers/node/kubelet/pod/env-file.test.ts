import { expect, it } from 'vitest'
import { envFileValue } from './env-file.ts'

it.each([
  ["A='1'", '1'],
  ["# comment\n\n  B='2'\nA='$B # x' # comment\n", '$B # x'],
  ["B='one\nA=two'\nA='three\nfour'\n", 'three\nfour'],
  ["A='first'\nA='second'\nnonsense", 'first'],
  ["A= 'x'\n", ''],
  ["B='2'\n", ''],
])('reads A from %j', (text, value) => {
  expect(envFileValue(text, 'A')).toEqual({ value })
})

it.each([
  ["B='1'\nA=1", 'at line 2: value must be enclosed in single quotes'],
  ["A ='1'", "at line 1: whitespace before '=' is not allowed"],
  ["\nA='1", 'starting at line 2: unclosed single quote'],
  ["A='1'2", 'at line 1: unexpected content after closing quote'],
  ['A', "at line 1: missing '='"],
  ["='1'", 'at line 1: empty variable name'],
])('rejects %j', (text, problem) => {
  expect(envFileValue(text, 'A')).toEqual({ problem: `invalid environment variable format ${problem}` })
})
