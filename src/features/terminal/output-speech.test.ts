import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { terminalText } from '../../i18n/panels/terminal.ts'
import { OutputSpeech } from './output-speech.ts'
import { TerminalSession } from './terminal-session.ts'

let spoken: string[]
let session: TerminalSession

beforeEach(() => {
  vi.useFakeTimers()
  spoken = []
  const speech = new OutputSpeech(
    (text) => spoken.push(text),
    () => terminalText.en.speech,
  )
  session = new TerminalSession(
    { write() {}, columns: () => 80, clear() {}, bell() {} },
    {
      exec: async (line) => session.follow({ type: 'exec', line }),
      input: async (text) => session.follow({ type: 'stdin', text }),
      interrupt: async () => {},
      isRestarting: () => false,
      complete: async () => ({ from: 0, candidates: [{ text: 'kubectl', hint: '' }] }),
    },
    ['kubectl get pods'],
    { speech },
  )
})
afterEach(() => vi.useRealTimers())

it.each([
  [['NAME   READY\n', '\x1b[32mweb\x1b[0m    1/1\n'], 0, 'NAME READY\nweb 1/1'],
  [['error: no podz\n'], 1, 'error: no podz\nExit code 1.'],
  [[], 0, 'Done.'],
  [
    Array.from({ length: 10_000 }, (_, index) => `${index + 1}\n`),
    0,
    '10000 lines, starting with:\n1\n2\n3\nEnding with:\n10000\nF2 opens the transcript.',
  ],
])('says output %# once, and not the typed line', (pieces, code, expected) => {
  for (const key of 'command\r') session.type(key)
  for (const piece of pieces) session.output(piece)
  session.follow({ type: 'exit', code })
  vi.runAllTimers()
  expect(spoken).toEqual([expected])
})

it('says that a silent command runs, then each change, also of a stream that never pauses', () => {
  session.type('watch date\r')
  for (const screen of ['', 'one\n', 'one\n', 'two\n']) {
    session.output(screen)
    vi.advanceTimersByTime(2000)
  }
  expect(spoken.splice(0)).toEqual(['Running.', 'one', 'two'])
  for (let line = 0; line < 60; line++) {
    session.output(`${line}\n`)
    vi.advanceTimersByTime(200)
  }
  expect(spoken).toHaveLength(2)
})

it('says a prompt, but no letter of a password', () => {
  session.type('psql\r')
  session.output('Password: ')
  session.type('secret\x7f\x1b[D')
  vi.runAllTimers()
  expect(spoken).toEqual(['Password:'])
})

it('is silent during a replay', () => {
  session.type('sleep 9\r')
  session.reset()
  session.follow({ type: 'exec', line: 'ls' })
  session.output('a.txt\n')
  session.follow({ type: 'exit', code: 0 })
  vi.runAllTimers()
  expect(spoken).toEqual([])
})

it('says what an editing key recalls, deletes, reaches or completes', async () => {
  session.type('\x1b[A\x7f\x17\x1b[D\x03ku\t')
  await vi.runAllTimersAsync()
  expect(spoken).toEqual(['kubectl get pods', 's', 'pod', 'space', 'kubectl'])
})
