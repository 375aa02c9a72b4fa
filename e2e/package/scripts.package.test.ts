// The npm scripts of a checkout. The tests under cli/ cover the flags of each command.
import { expect, it } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { npm } from './processes.ts'

const run = (script: string, ...args: string[]) => ['run', '--silent', script, '--', ...args]

it.each([
  ['serve', 'Usage: wheelhouse serve'],
  ['simulate', 'Usage: wheelhouse simulate'],
  ['wheelhouse', 'wheelhouse run FILE'],
  ['conformance', 'Usage: npm run conformance'],
])('npm run %s passes flags to its command', async (script, usage) => {
  expect(await npm(run(script, '--help'))).toContain(usage)
})

it('npm run bench prints the group that --only names as --json', async () => {
  const lines = (await npm(run('bench', '--only', 'size', '--json')))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
  expect(lines.every(({ name, value }) => name.startsWith('size: ') && value > 0)).toBe(true)
  expect(lines.map(({ goal }) => goal)).toEqual([10, 2, 5])
})

it('has no script that needs a POSIX shell', () => {
  for (const script of Object.values(manifest.scripts))
    for (const command of script.split(' && '))
      expect(command).toMatch(/^(node|npm|tsc|biome|oxlint|knip|vite|vitest)( [\w./:-]+)*$/)
})
