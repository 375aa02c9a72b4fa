// One connection to the SSH server: a shell, a command or a file transfer, with the rights of the user who logs in.
import type { Ssh } from '../../protocols/ssh.ts'
import type { Host, Program, ServerExchange } from '../../simulation/host.ts'
import { pendingNotice } from '../../simulation/pending-notice.ts'
import { command } from '../admin/command.ts'
import { defaultPath } from '../fs/executable.ts'
import { findUser, loginAs, openRuntimeDirectory } from '../users/accounts.ts'
import { expandPattern, readTree, writeTrees } from './file-transfer.ts'

/** The server always stays in the foreground. */
export const checkOptions: Program = command({ harmless: 'D e', unsupported: 'f= o= p= t T' }, () => {})

export function serveSession(
  host: Host,
  exchange: ServerExchange<Ssh>,
  earlyInput: readonly (string | undefined)[],
): void {
  const { request } = exchange
  const user = findUser(host.fs, request.user)
  // root and the administrators that Vagrant or an exam provisions come with keys.
  // A command that installs a key stands for a login with a password.
  const hasKey =
    user?.uid === 0 ||
    user?.name === 'vagrant' ||
    host.fs.tryStat(`/etc/sudoers.d/${user?.name}`) ||
    (request.type === 'session' && request.command?.includes('authorized_keys')) ||
    host.fs.tryRead(`${user?.home}/.ssh/authorized_keys`)
  if (user?.name !== request.user || /(nologin|false)$/.test(user.shell) || !hasKey) {
    exchange.respond({ refusal: 'Permission denied (publickey).' })
    return exchange.end()
  }
  exchange.respond({ refusal: '' })
  const { fs, env } = loginAs(host.fs, user)
  const { onNotice, takeNotice } = pendingNotice()
  const end = (code: number): void => {
    exchange.push({ type: 'exit', code, ...takeNotice() })
    exchange.end()
  }
  if (request.type === 'session') {
    const { command, isTerminal } = request
    const options = {
      calledAs: command === undefined ? '-bash' : 'bash',
      args: command === undefined ? [] : ['-c', command],
      fs,
      env: { ...request.env, ...env, ...openRuntimeDirectory(host.disk.fs, user), PATH: defaultPath },
      isTerminal,
      isOutputTerminal: isTerminal,
      ...(!isTerminal && { onNotice }),
      stdout: (text: string) => exchange.push({ type: 'stdout', text, ...takeNotice() }),
      stderr: (text: string) => exchange.push({ type: 'stderr', text }),
    }
    const shell = host.processes.start('bash', { ...options, origin: 'ssh' })
    for (const text of earlyInput) shell.stdin(text)
    exchange.onUpload(({ text }) => shell.stdin(text))
    exchange.onClose(() => shell.terminate())
    return shell.onExit(({ code }) => end(code))
  }
  let code = 0
  const report = (message: string): void => {
    code = 1
    exchange.push({ type: 'stderr', text: `scp: ${message}\n` })
  }
  const fromHome = (path: string): string => path.replace(/^~(?=\/|$)/, () => user.home) || '.'
  if (request.type === 'upload') writeTrees(fs, request.files, fromHome(request.target), request.preserves, report)
  else
    for (const path of expandPattern(fs, fromHome(request.pattern)))
      for (const file of readTree(fs, path, request.isRecursive, report)) exchange.push({ type: 'file', file })
  end(code)
}
