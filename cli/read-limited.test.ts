import { truncateSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { invoke, temporaryDirectory } from './testing/invoke.ts'

it.each(['check', 'run'])('%s names its own limit for a file that is too large', async (command) => {
  const directory = temporaryDirectory({ 'large.yaml': '' })
  const file = join(directory, 'large.yaml')
  truncateSync(file, 9_000_001)
  for (const operand of [file, directory])
    expect(await invoke(command, [operand])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(`cannot read ${file}: it exceeds the limit of 9 MB for a file`),
    })
})
