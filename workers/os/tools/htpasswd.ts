// htpasswd: the file of users and passwords that `auth-type: basic` of an Ingress reads.
import { apr1 } from '../../lib/apr1.ts'
import { drawnBytes } from '../../lib/drawn-bytes.ts'
import { guarded, readOptions, type ToolIo, ToolProblem } from './tool.ts'

const usage =
  'Usage:\n\thtpasswd [-cimBdpsDv] passwordfile username\n\thtpasswd -b[cmBdpsDv] passwordfile username password\n\thtpasswd -n[imBdps] username'

export const htpasswd = guarded('htpasswd', async (io) => {
  const { flags, rest } = readOptions(io.args, Object.fromEntries([...'bcimnD'].map((letter) => [letter, 'flag'])))
  const words = [...rest]
  const file = flags.has('n') ? '' : words.shift()
  const [user, given] = words
  if (file === undefined || user === undefined || (flags.has('b') && given === undefined)) {
    io.err(`${usage}\n`)
    return 2
  }
  const before = file === '' || flags.has('c') ? '' : io.readFile(file)
  if (before === undefined) throw new ToolProblem(`cannot modify file ${file}; use '-c' to create it`)
  const lines = before.split('\n').filter((line) => line !== '')
  const others = lines.filter((line) => !line.startsWith(`${user}:`))
  const isKnown = others.length < lines.length
  if (flags.has('D')) {
    io.err(isKnown ? `Deleting password for user ${user}\n` : `User ${user} not found\n`)
    return written(io, file, others)
  }
  const password = flags.has('b') ? (given ?? '') : await asked(io, flags.has('i'))
  const own = `${user}:${apr1(password, saltOf(`${io.nowMs} ${user}`))}`
  if (file === '') {
    io.out(`${own}\n\n`)
    return 0
  }
  io.err(`${isKnown ? 'Updating' : 'Adding'} password for user ${user}\n`)
  return written(io, file, isKnown ? lines.map((line) => (line.startsWith(`${user}:`) ? own : line)) : [...lines, own])
})

function written(io: ToolIo, file: string, lines: readonly string[]): number {
  const failure = io.writeFile(file, lines.map((line) => `${line}\n`).join(''))
  if (failure !== undefined) throw new ToolProblem(`cannot create file ${file}: ${failure}`)
  return 0
}

/** Eight letters that look like chance. */
export function saltOf(seed: string): string {
  return Array.from(drawnBytes(seed, 8), (byte) => (byte % 36).toString(36)).join('')
}

async function asked(io: ToolIo, isSilent: boolean): Promise<string> {
  const line = async (question: string): Promise<string> => {
    if (!isSilent) io.out(question)
    return ((await io.read()) ?? '').replace(/\n.*$/s, '')
  }
  const password = await line('New password: ')
  if (!isSilent && (await line('Re-type new password: ')) !== password)
    throw new ToolProblem('password verification error', 3)
  return password
}
