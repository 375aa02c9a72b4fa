// ssh-keygen and ssh-copy-id, for scripts that set up logins. The keys are random bytes, and the server does not check them.

import { encodeBase64 } from '../../apimachinery/base64.ts'
import { notSupportedPlural } from '../../apimachinery/not-supported.ts'
import { fromUtf8 } from '../../apimachinery/utf8.ts'
import { toPem } from '../../lib/x509/der.ts'
import { choose, Failure } from '../../os/admin/command.ts'
import { type Context, tool } from '../../os/tools/context.ts'
import { userName } from '../../os/users/accounts.ts'
import type { Ssh } from '../../protocols/ssh.ts'
import type { ClientStream, Program } from '../../simulation/host.ts'
import { connect } from './connection.ts'

const directoryOf = (io: Context): string => `${io.host.env['HOME'] ?? '/root'}/.ssh`

export const sshKeygen: Program = tool({ flags: 't= b= f= C= N= q' }, async (io) => {
  const { fs, host, options } = io
  const type = options.get('t') ?? 'ed25519'
  const bytes = choose('ssh-keygen', { ed25519: 32, rsa: Math.min(2048, io.count('b', 3072) >> 3) }, type)
  if (options.get('N')) throw io.failure(notSupportedPlural('passphrases'))
  const path = options.get('f') ?? `${directoryOf(io)}/id_${type}`
  const say = (line: string): void => void (options.has('q') || io.print(line))
  say(`Generating public/private ${type} key pair.`)
  if (fs.access(path) && !(await io.confirm(`${path} already exists. Overwrite`))) return 1
  const key = Uint8Array.from({ length: bytes }, () => host.random.below(256))
  const name = `ssh-${type}`
  const blob = `\0\0\0${String.fromCharCode(name.length)}${name}${fromUtf8([0, 0, bytes >> 8, bytes & 255, ...key])}`
  io.must(`Saving key "${path}" failed`, () => {
    if (path.startsWith(`${directoryOf(io)}/`)) fs.mkdir(directoryOf(io), { recursive: true, mode: 0o700 })
    fs.writeFile(path, toPem(key, 'OPENSSH PRIVATE KEY'), { mode: 0o600 })
    const comment = options.get('C') ?? `${userName(fs, fs.credentials.uid)}@${host.hostname}`
    fs.writeFile(`${path}.pub`, `${name} ${encodeBase64(blob)} ${comment}\n`)
  })
  say(`Your identification has been saved in ${path}\nYour public key has been saved in ${path}.pub`)
  return 0
})

export const sshCopyId: Program = tool({ usage: '[USER@]HOST', flags: 'i= p= o= F=', harmless: 'f' }, async (io) => {
  const { fs, options } = io
  io.expectOperands(1, 1)
  const candidates = options.has('i')
    ? options.all('i')
    : ['ed25519', 'rsa'].map((type) => `${directoryOf(io)}/id_${type}`)
  const key = candidates.map((path) => fs.tryRead(path.replace(/(\.pub)?$/, '.pub'))).find((text) => text !== undefined)
  if (key === undefined) throw new Failure('/usr/bin/ssh-copy-id: ERROR: No identities found')
  const onOpen = (stream: ClientStream<Ssh>): void => {
    for (const text of [key, undefined]) stream.upload({ text })
  }
  const command = 'umask 077; mkdir -p .ssh && cat >> .ssh/authorized_keys'
  const connection = { destination: io.operands[0] ?? '', port: options.get('p'), onOpen }
  const code = await connect(io, connection, { type: 'session', command, isTerminal: false, env: {} })
  if (code === 0) io.print('\nNumber of key(s) added: 1\n')
  return code
})
