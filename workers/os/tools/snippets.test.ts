// Compares the tools with the real ones, whose output scripts/record-tool-snippets.mjs has recorded.
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { sandbox } from './testing/sandbox.ts'

const read = (name: string): string => readFileSync(new URL(`./testdata/${name}`, import.meta.url), 'utf8')
const fixtures = JSON.parse(read('fixtures.json')) as Record<string, string>
const recording = JSON.parse(read('snippets.json')) as Record<string, string>
const snippets = read('snippets.txt')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'))

it.each(snippets)('%s', async (snippet) => {
  const { run } = await sandbox(fixtures)
  expect(await run(['bash', '-c', `exec 2>&1; ${snippet}`])).toBe(recording[snippet])
})
