// Records what the real tools print for workers/os/tools/testdata/snippets.txt. It needs the GNU tools, gawk, jq 1.7,
// mikefarah/yq 4, bc, file, tree and xxd on PATH. The snippets run under bubblewrap.
// Only new snippets are recorded, so that other versions of the tools cannot change the rest. To record one again, delete its
// entry in snippets.json. The sandbox has no user root, so keep the entries with `chown root`.
import { spawnSync } from 'node:child_process'
import {
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { sandboxed } from './sandbox.mjs'

const data = new URL('../workers/os/tools/testdata/', import.meta.url)
const fixtures = JSON.parse(readFileSync(new URL('fixtures.json', data), 'utf8'))
const snippets = readFileSync(new URL('snippets.txt', data), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'))

const user = process.getuid() === 0 ? { uid: 65534, gid: 65534 } : undefined
process.umask(0o022)
/** The sandbox hides home directories, where some of the tools may be installed. */
const readable = process.env.PATH.split(':').filter((path) => /^\/(home|tmp)\//.test(path) && existsSync(path))

function record(snippet) {
  const cwd = mkdtempSync(join(tmpdir(), 'snippet-'))
  for (const [path, text] of Object.entries(fixtures)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true })
    writeFileSync(join(cwd, path), text)
  }
  if (user)
    for (const path of ['', ...readdirSync(cwd, { recursive: true })]) chownSync(join(cwd, path), user.uid, user.gid)
  const env = { PATH: process.env.PATH, LC_ALL: 'C', TZ: 'UTC' }
  const command = sandboxed(['bash', '--norc', '-c', `exec 2>&1; ${snippet}`], { cwd, readable, writable: [cwd] })
  const options = { ...user, cwd, env, input: '', encoding: 'utf8', timeout: 60_000 }
  const { stdout, stderr, status, error } = spawnSync(...command, options)
  rmSync(cwd, { recursive: true })
  if (error) throw new Error(`cannot record "${snippet}": ${error.message}`)
  // The snippet's own standard error goes to its standard output.
  if (stderr.startsWith('bwrap:')) throw new Error(stderr)
  console.log(`$ ${snippet}\n${stdout}`)
  return status === 0 ? stdout : `${stdout}[${status}]`
}

const earlier = JSON.parse(readFileSync(new URL('snippets.json', data), 'utf8'))
const isNew = (snippet) => !Object.hasOwn(earlier, snippet)
const outputOf = (snippet) => (isNew(snippet) ? record(snippet) : earlier[snippet])
const recording = Object.fromEntries(snippets.map((snippet) => [snippet, outputOf(snippet)]))
writeFileSync(new URL('snippets.json', data), `${JSON.stringify(recording, null, 2)}\n`)
console.log(`New snippets recorded: ${snippets.filter(isNew).length}`)
