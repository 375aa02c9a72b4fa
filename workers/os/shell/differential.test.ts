// Compares output, errors and exit codes with those of bash 5.2, dash 0.5.12 and BusyBox 1.35.
// After changing a snippet, record again with scripts/shell/record.ts.
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { shellMachine } from './testing/shell-machine.ts'
import { type Recorded, recordingUrl, scriptHash, suites } from './testing/snippets.ts'

it.each(suites())('behaves like the real $shell: $name', { timeout: 60_000 }, async (suite) => {
  const lines = readFileSync(recordingUrl(suite), 'utf8').trimEnd().split('\n')
  const recorded = lines.map((line) => JSON.parse(line) as Recorded)
  expect(recorded.map(([hash]) => hash)).toEqual(suite.scripts.map(scriptHash))
  const { runScript } = shellMachine(suite.shell === 'ash' ? 'busybox' : 'debian')
  for (const [index, script] of suite.scripts.entries()) {
    const [, stdout, stderr, status] = recorded[index] ?? []
    expect.soft(await runScript(suite.shell, script), script).toEqual({ stdout, stderr, status })
  }
})
