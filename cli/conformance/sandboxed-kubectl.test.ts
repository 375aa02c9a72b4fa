import { execFileSync } from 'node:child_process'
import { chmodSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { sandboxed } from '../../scripts/sandbox.mjs'
import { temporaryDirectory } from '../testing/invoke.ts'
import { replayWithKubectl } from './sandboxed-kubectl.ts'

it('gives a shell only loopback, a read-only root and the directories that it is granted', () => {
  const [granted, readOnly, other] = [temporaryDirectory(), temporaryDirectory(), temporaryDirectory()]
  const script = `touch made "$0/made"; [ -e "$1" ] || echo hidden; grep -o '^ *[a-z0-9]*:' /proc/net/dev | tr -d ' '
    awk '$2 == "/" { print substr($4, 1, 2) }' /proc/mounts`
  const paths = { cwd: granted, readable: [readOnly], writable: [granted] }
  const output = execFileSync(...sandboxed(['sh', '-c', script, readOnly, other], paths), { stdio: 'pipe' })
  expect(String(output)).toBe('hidden\nlo:\nro\n')
  expect([granted, readOnly].map((directory) => existsSync(join(directory, 'made')))).toEqual([true, false])
})

it('rejects a recording whose file name leaves its directory', async () => {
  const directory = temporaryDirectory({
    kubectl: '#!/bin/sh\necho Client Version: v1.36.0\n',
    'kubectl-server/bad.json': JSON.stringify({ id: 'bad', files: { 'a/../../b': '' }, steps: [] }),
  })
  chmodSync(join(directory, 'kubectl'), 0o755)
  await expect(replayWithKubectl(directory, join(directory, 'kubectl'), undefined, () => {})).rejects.toThrow(
    'bad: the file name "a/../../b" must be relative and have no ".."',
  )
})
