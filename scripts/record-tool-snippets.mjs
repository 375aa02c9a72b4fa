// Records what the real tools print for workers/os/tools/testdata/snippets.txt. It needs the GNU tools, gawk, jq 1.7,
// mikefarah/yq 4, bc, file, tree and xxd on PATH. Run as root, it drops to the user nobody.
import { spawnSync } from 'node:child_process'
import { chownSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'

const data = new URL('../workers/os/tools/testdata/', import.meta.url)
const fixtures = JSON.parse(readFileSync(new URL('fixtures.json', data), 'utf8'))
const snippets = readFileSync(new URL('snippets.txt', data), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'))

const user = process.getuid() === 0 ? { uid: 65534, gid: 65534 } : undefined
process.umask(0o022)

function record(snippet) {
  const cwd = mkdtempSync(join(tmpdir(), 'snippet-'))
  for (const [path, text] of Object.entries(fixtures)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true })
    writeFileSync(join(cwd, path), text)
  }
  if (user)
    for (const path of ['', ...readdirSync(cwd, { recursive: true })]) chownSync(join(cwd, path), user.uid, user.gid)
  const env = { PATH: process.env.PATH, LC_ALL: 'C', TZ: 'UTC' }
  const options = { ...user, cwd, env, input: '', encoding: 'utf8', timeout: 60_000 }
  const { stdout, status, error } = spawnSync('bash', ['--norc', '-c', `exec 2>&1; ${snippet}`], options)
  rmSync(cwd, { recursive: true })
  if (error) throw error
  return status === 0 ? stdout : `${stdout}[${status}]`
}

const recording = Object.fromEntries(snippets.map((snippet) => [snippet, record(snippet)]))
writeFileSync(new URL('snippets.json', data), `${JSON.stringify(recording, null, 2)}\n`)
console.log(`Recorded ${snippets.length} snippets.`)
