// Records what the real shells print for the snippets of workers/os/shell/differential.test.ts.
// Usage: node --import tsx scripts/shell/record.ts [SUITE…]
// Needs bash 5.2, dash and busybox in /usr/bin; BUSYBOX can name another path.
// The snippets run under bubblewrap, where only their temporary directory is writable.
import { spawnSync } from 'node:child_process'
import { chownSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { isAbsolute, join } from 'node:path'
import { type Recorded, recordingUrl, scriptHash, suites } from '../../workers/os/shell/testing/snippets.ts'
import { sandboxed } from '../sandbox.mjs'

const wanted = process.argv.slice(2)
const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {}
const env = { HOME: '/home/user', PATH: '/usr/bin:/bin', LC_ALL: 'C.UTF-8' }

function record(shell: string, script: string): Recorded {
  const parent = mkdtempSync(join(tmpdir(), 'shell-'))
  const directory = join(parent, 'work')
  mkdirSync(directory)
  if (user.uid) for (const path of [parent, directory]) chownSync(path, user.uid, user.gid)
  try {
    writeFileSync(join(parent, 't.sh'), script)
    const [command = '', ...args] = shell === 'ash' ? [process.env['BUSYBOX'] ?? 'busybox', 'ash'] : [shell]
    const paths = { cwd: directory, readable: isAbsolute(command) ? [command] : [], writable: [parent] }
    const options = { ...user, env, encoding: 'utf8', timeout: 10_000 } as const
    const { stdout, stderr, status, error } = spawnSync(...sandboxed([command, ...args, '../t.sh'], paths), {
      ...options,
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    if (error || status === null) throw new Error(`${shell} did not finish: ${script}`, { cause: error })
    if (stderr.startsWith('bwrap:')) throw new Error(stderr)
    return [scriptHash(script), stdout, stderr, status]
  } finally {
    rmSync(parent, { recursive: true })
  }
}

for (const suite of suites().filter(({ name }) => wanted.length === 0 || wanted.includes(name))) {
  const lines = suite.scripts.map((script) => `${JSON.stringify(record(suite.shell, script))}\n`)
  writeFileSync(recordingUrl(suite), lines.join(''))
  console.log(`${suite.name}: ${lines.length} scripts`)
}
