import { expect, it } from 'vitest'
import type { TerminalEvent, TerminalOutput } from '#workers/contract/terminal.ts'
import { followBlockRuns, newBlockRun } from './block-runs.ts'

const print = (text: string): TerminalOutput => ({ stream: 'stdout', text, atMs: 10 })
const event = (one: TerminalEvent): TerminalOutput => ({ ...print(''), event: one })
const exit = event({ type: 'exit', code: 0 })
const ran = (line: string, text: string) => [event({ type: 'exec', line }), print(text), exit]
const remote = (line: string, text: string) => [
  event({ type: 'stdin', text: `${line}\n` }),
  print(`${text}\n$ `),
  event({ type: 'prompt', text: '$ ' }),
]

it.each([
  ['several commands', ['a\n# note\n\na \\\n -b'], [ran('a', '1'), ran('x', '2'), ran('a  -b', '3')], ['13']],
  [
    'equal blocks, and a repetition in the terminal',
    ['a', 'a'],
    [ran('a', '1'), ran('a', '2'), ran('a', '3')],
    ['1', '2'],
  ],
  ['a replay', ['a'], [ran('a', '1').map((one) => ({ ...one, atMs: 1 })), ran('a', '2')], ['2']],
  [
    'another tab',
    ['a'],
    [[event({ type: 'exec', line: 'a' }), { ...print('1'), terminal: 1 }, print('2'), exit]],
    ['2'],
  ],
  ['a remote shell', ['a\nb'], [remote('a', '1'), remote('b', '2'), remote('c', '3')], ['1\n$ b\n2\n$ ']],
  ['an editor', ['vi'], [ran('vi', '\x1b]777;edit;{}\x07')], ['']],
])('gives each block its own output with %s', (_, blocks, outputs, texts) => {
  const runs = outputs.flat().reduce(
    followBlockRuns,
    blocks.map((code, id) => newBlockRun(`${id}`, code, 5)),
  )
  expect(runs).toMatchObject(texts.map((text) => ({ text, linesLeft: 0, terminal: undefined })))
})
