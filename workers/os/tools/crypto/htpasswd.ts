// htpasswd: the file of users and passwords for basic authentication, as an Ingress or a registry reads it.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { apr1 } from '#workers/lib/apr1.ts'
import { type Commands, Failure } from '../../admin/command.ts'
import { type Context, splitLines, tool } from '../context.ts'

export function randomSalt(io: Context): string {
  return io.host.random.suffix(8)
}

async function askPassword(io: Context): Promise<string> {
  const isSilent = io.options.has('i')
  const ask = async (question: string): Promise<string> => {
    if (!isSilent) io.err(question)
    return ((await io.stdin.readLine()) ?? '').replace(/\n$/, '')
  }
  const password = await ask('New password: ')
  if (!isSilent && (await ask('Re-type new password: ')) !== password)
    throw io.failure('password verification error', 3)
  return password
}

async function hash(io: Context, password: string): Promise<string> {
  if (!io.options.has('B')) return apr1(password, randomSalt(io))
  const { bcrypt, maxBcryptCost } = await io.host.load(() => import('#workers/lib/bcrypt.ts'))
  const cost = Number(io.options.get('C') ?? 5)
  if (!Number.isInteger(cost) || cost < 4) throw io.failure('Unable to encode with bcrypt: Invalid argument', 3)
  if (cost > maxBcryptCost) throw io.failure(notSupported(`a cost above ${maxBcryptCost}`), 3)
  return bcrypt(password, io.host.random.suffix(22), cost)
}

const htpasswd = tool(
  { usage: 'FILE USER [PASSWORD]', flags: 'b B c C= i n D', harmless: 'm', unsupported: 'd p s v 2 5', failureCode: 2 },
  async (io) => {
    const { fs, options } = io
    const [file, user, given] = options.has('n') ? ['', ...io.operands] : io.operands
    if (file === undefined || user === undefined || options.has('b') !== (given !== undefined))
      throw new Failure(
        'Usage:\n\thtpasswd [-ciD] passwordfile username\n\thtpasswd -b[cD] passwordfile username password\n\thtpasswd -n[ib] username',
        2,
      )
    const before = file === '' || options.has('c') ? '' : fs.tryRead(file)
    if (before === undefined) throw io.failure(`cannot modify file ${file}; use '-c' to create it`, 1)
    const lines = splitLines(before)
    const index = lines.findIndex((line) => line.startsWith(`${user}:`))
    if (options.has('D')) {
      io.err(index < 0 ? `User ${user} not found\n` : `Deleting password for user ${user}\n`)
      if (index >= 0) lines.splice(index, 1)
    } else {
      const entry = `${user}:${await hash(io, given ?? (await askPassword(io)))}`
      if (file === '') return io.print(`${entry}\n`)
      io.err(`${index < 0 ? 'Adding' : 'Updating'} password for user ${user}\n`)
      lines[index < 0 ? lines.length : index] = entry
    }
    io.must(`cannot create file ${file}`, () => fs.writeFile(file, lines.map((line) => `${line}\n`).join('')), 1)
  },
)

export const commands: Commands = { htpasswd }
