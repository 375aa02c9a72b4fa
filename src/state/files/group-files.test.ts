import { expect, it } from 'vitest'
import { groupFiles } from './group-files.ts'

it.each([
  [
    'a plain project',
    { 'a.yaml': '', 'src/a.js': '', 'src/b.js': '', '.env.example': '' },
    ['a.yaml', 'src/', '.env.example'],
  ],
  [
    'rules as Windows saves them',
    {
      '.gitignore': '\ufeff*.log\r\n!keep.log\r\nbuild/\r\n',
      'a.log': '',
      'keep.log': '',
      'x/build/a': '',
      'x/build/b': '',
    },
    ['.gitignore', 'keep.log', 'a.log ignored', 'x/build/ ignored'],
  ],
  [
    'rules that differ in case',
    { '.gitignore': 'build', 'Build/a': '', 'build/a': '' },
    ['.gitignore', 'Build/', 'build/ ignored'],
  ],
  [
    'the nearest rule',
    { '.gitignore': '*.txt', 'a/.gitignore': '!*.txt\n/own', 'a/b.txt': '', 'a/own': '', own: '', 'b/b.txt': '' },
    ['.gitignore', 'a/', 'own', 'a/own ignored', 'b/b.txt ignored'],
  ],
  [
    'credentials by name and by content',
    {
      'a/.env.local': '',
      key: '-----BEGIN OPENSSH PRIVATE KEY-----',
      k: 'kind: Config\nusers: []',
      's.yaml': 'kind: Secret\ndata: {}',
    },
    ['s.yaml', 'a/.env.local credential', 'key credential', 'k credential'],
  ],
])('groups %s', async (_, files, expected) => {
  const groups = await groupFiles(Object.entries(files).map(([name, text]) => ({ name, text: async () => text })))
  expect(groups.map(({ name, withheld = '' }) => `${name} ${withheld}`.trim())).toEqual(expected)
  expect(groups.flatMap(({ paths }) => paths).sort()).toEqual(Object.keys(files).sort())
})
