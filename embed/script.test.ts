import { expect, test } from 'vitest'
import { parseTime, parseTrafficTarget, scriptOf } from './script.ts'

test('manifests lose the indentation of the HTML around them and keep their order', () => {
  const script = new URLSearchParams([
    ['yaml', '\n    a:\n      b: 1 + 2 & <c>\n\n    d: e\n  '],
    ['commands', 'ls'],
    ['yaml', '  \n'],
  ])
  expect(scriptOf(`#w1:abc&${script}`).played).toEqual([
    { type: 'yaml', text: 'a:\n  b: 1 + 2 & <c>\n\nd: e\n' },
    { type: 'command', text: 'ls' },
  ])
})

test('a command is one line, unless it continues', () => {
  const expected = ['ls \\\n  -l', "cat <<'EOF' > a\n# kept\n\nEOF", 'cat <<< word', 'ls |\n  wc']
  const commands = `# comment\n\n$ ${expected.join('\n')}`
  expect(scriptOf(`#${new URLSearchParams({ commands })}`).played.map(({ text }) => text)).toEqual(expected)
})

test('times are seconds, or minutes and seconds', () => {
  expect(['90', '90.5s', '1:30', '0'].map(parseTime)).toEqual([90_000, 90_500, 90_000, 0])
  expect(['', '-1', 'soon', '1e9'].map(parseTime)).toEqual([undefined, undefined, undefined, undefined])
})

test('a role applies to the next block only', () => {
  const step = (text: string) => ({ type: 'command', text })
  expect(scriptOf('#setup=&commands=a%0Ab&commands=c&try=Go&commands=d&try=Empty&yaml=&commands=e')).toEqual({
    setup: [step('a'), step('b')],
    played: [step('c'), step('e')],
    actions: [{ label: 'Go', steps: [step('d')] }],
  })
})

test.each([
  ['service/shop', 'service/default/shop'],
  ['gateway/web/public', 'gateway/web/public'],
  ['shop', undefined],
  ['pod/shop', undefined],
])('the traffic target %s is %s', (written, target) => {
  expect(parseTrafficTarget(written)).toBe(target)
})

test('a fence that starts with a prompt runs only its prompted lines', () => {
  const commands = '$ kubectl get pods \\\n  -o wide\nNAME |\n$ ls\npwd'
  const run = (marks: object) => scriptOf(`#${new URLSearchParams({ ...marks, commands })}`).played
  expect(run({ line: '2' })).toEqual([
    { type: 'command', text: 'kubectl get pods \\\n  -o wide', line: 2 },
    { type: 'command', text: 'ls', line: 5 },
  ])
  expect(run({}).at(-1)?.text).toBe('pwd')
})
