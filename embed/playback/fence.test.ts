import { expect, test } from 'vitest'
import { blocksHash, type Fence, parseFence, writeFence } from '../../common/figure/fence.ts'
import { needsMoreLines } from '../../workers/playground/needs-more-lines.ts'
import { scriptOf } from './script.ts'

const pod = 'apiVersion: v1\nkind: Pod\n\nmetadata: { name: a }\n---\n# label: not an attribute\nkind: Service'
const hereDocument = 'kubectl apply -f - <<EOF\n# try: not a section\napiVersion: v1\nEOF'

test('leading comments are attributes, and other comments are ignored', () => {
  const source = '# A first pod. Note: it is small.\n# view: workload:a, terminal\n#loop\n\n# speed: auto\r\nls\n'
  expect(parseFence(source)).toEqual({
    attributes: { view: 'workload:a, terminal', loop: 'yes', speed: 'auto' },
    blocks: [{ type: 'commands', role: 'play', label: '', text: 'ls', line: 6 }],
    mistakes: [],
  })
})

test.each(['# workers: 1\nls', '# setup\nls', pod])('a byte order mark before %j is ignored', (source) => {
  expect(parseFence(`\ufeff${source}`)).toEqual(parseFence(source))
})

test('sections give roles, and a blank line separates a manifest from commands', () => {
  const { blocks, mistakes } = parseFence(
    `# setup\n${pod}\n\nls\n# play:\n${hereDocument}\n${pod}\n# try: Go: now\npwd`,
  )
  expect(mistakes).toEqual([])
  expect(blocks.map(({ line, role, label, type, text }) => [line, role, label, type, text])).toEqual([
    [2, 'setup', '', 'yaml', pod],
    [10, 'setup', '', 'commands', 'ls'],
    [12, 'play', '', 'commands', hereDocument],
    [16, 'play', '', 'yaml', pod],
    [24, 'try', 'Go: now', 'commands', 'pwd'],
  ])
})

test('a section may be capitalized, and a common command needs no blank line after a manifest', () => {
  const { blocks, mistakes } = parseFence('# View: the first pod\n# Setup:\nkind: Pod\nkubectl get po\n# Try: Go\nls')
  expect(mistakes).toEqual([])
  expect(blocks.map(({ role, label, text }) => [role, label, text])).toEqual([
    ['setup', '', 'kind: Pod'],
    ['setup', '', 'kubectl get po'],
    ['try', 'Go', 'ls'],
  ])
})

test.each([
  ['# veiw: etcd', 1, 'unknown'],
  ['# View: etcd', 1, 'capitalized'],
  ['# constructor: x', 1, 'unknown'],
  ['\n# view: wrkload:shop', 2, 'invalid'],
  ['# view:', 1, 'invalid'],
  ['# theme: drak', 1, 'invalid'],
  ['# speed: 0', 1, 'invalid'],
  ['# workers: 1.5', 1, 'invalid'],
  ['# to: 61:00', 1, 'invalid'],
  ['# height: tall', 1, 'invalid'],
  ['# traffic: shop', 1, 'invalid'],
  ['# src: https://example.org/', 1, 'invalid'],
  ['# seed: 1\n# seed: 2', 2, 'repeated'],
  ['ls\n# view: etcd\nls', 2, 'misplaced'],
  ['# setup:\n# try: Go\nls', 1, 'empty'],
  ['ls\n# try: Go', 2, 'empty'],
])('%j has a mistake in line %i: %s', (source, line, kind) => {
  expect(parseFence(source).mistakes).toMatchObject([{ line, kind, text: source.split('\n')[line - 1] }])
})

test('focus is an attribute at the top, and a caption below', () => {
  expect(parseFence('# focus: web etcd\nls\n# focus: the pods\npwd')).toMatchObject({
    attributes: { focus: 'web etcd' },
    blocks: [{ text: 'ls\n# focus: the pods\npwd' }],
    mistakes: [],
  })
})

test('src specifies a run, never the URL of the frame', () => {
  expect(parseFence('# src: https://example.org/other/#w2:abc').attributes).toEqual({ src: '#w2:abc' })
})

test('a fence round-trips through writing and parsing', () => {
  const block = { role: 'play', label: '' } as const
  const fence: Fence = {
    attributes: { view: 'etcd', label: 'A: b' },
    blocks: [
      { ...block, role: 'setup', type: 'yaml', text: pod },
      { ...block, type: 'yaml', text: pod },
      { ...block, type: 'yaml', text: pod },
      { ...block, type: 'commands', text: `ls\n${hereDocument}` },
      { role: 'try', label: 'Go', type: 'commands', text: 'ls' },
      { role: 'try', label: 'Go', type: 'yaml', text: pod },
    ],
  }
  expect(parseFence(writeFence(fence))).toMatchObject({ ...fence, mistakes: [] })
})

test('each command records its line in the fence', async () => {
  const hash = new URLSearchParams([
    ['line', '4'],
    ['setup', ''],
    ['commands', 'ls \\\n  -l\n\n# A comment\npwd'],
  ])
  expect((await scriptOf(`#${hash}`, needsMoreLines)).setup.map(({ line }) => line)).toEqual([4, 8])
})

test.each([
  ['$ kubectl run a --image=nginx --dry-run=client -o yaml\nkind: Pod\n$ ls', ['commands']],
  ['$ curl web\n{"ok": true}', ['commands']],
  ['$ ls\n\nkind: Pod', ['commands', 'yaml']],
  ['❯ cat pod.yaml\nkind: Pod\n❯ ls', ['commands', 'yaml', 'commands']],
  ['$ cat <<EOF\n> a\n> EOF\n# try: Go\nls', ['commands', 'commands']],
  ['kind: ConfigMap\ndata:\n  a: |\n    $ ls', ['yaml']],
])('pasted output is not a manifest: %j has the blocks %j', (source, types) => {
  expect(parseFence(source).blocks.map(({ type }) => type)).toEqual(types)
})

test.each([
  ['# view: etcd\n# One,\n# two.\nls\npwd\n# Three\nid', ['One, two.', undefined, 'Three']],
  ['# A remark\n\nls', [undefined]],
  ['# A remark\n# loop\nls', [undefined]],
  ['# veiw: etcd\nls', [undefined]],
  ['#!/bin/sh\nls', [undefined]],
  ['# play:\n# note: 파드\n# -----\nls', ['note: 파드']],
  ['# One\nkind: Pod\n\n# Two\nls\n# Three\nkind: Pod', ['One', 'Two', 'Three']],
  ['# One\n$ ls\noutput\n# Two\n$ pwd', ['One', 'Two']],
  ['cat <<EOF\n# Text\nEOF\nls', [undefined, undefined]],
])('the steps of %j have the captions %j', async (source, captions) => {
  const hash = parseFence(source).blocks.map(
    ({ line, type, text }) => `line=${line}&${type}=${encodeURIComponent(text)}`,
  )
  const { played } = await scriptOf(`#${hash.join('&')}`, needsMoreLines)
  expect(played.map(({ caption }) => caption)).toEqual(captions)
})

test('a load is a step wherever a command can stand, but not in a here-document', async () => {
  const source =
    '# load: 5\nkind: Pod\n# The rush.\n# load: spike 60\ncat <<EOF\n# load: 1\nEOF\n# load: 0\n# try: More\n# load: 90'
  const { blocks, mistakes } = parseFence(source)
  const { played, actions } = await scriptOf(`#${blocksHash(blocks)}`, needsMoreLines)
  expect(mistakes).toEqual([])
  expect([...played, ...(actions[0]?.steps ?? [])].map(({ line, type, caption }) => [line, type, caption])).toEqual([
    [1, 'load', undefined],
    [2, 'yaml', undefined],
    [4, 'load', 'The rush.'],
    [5, 'command', undefined],
    [8, 'load', undefined],
    [10, 'load', undefined],
  ])
})
