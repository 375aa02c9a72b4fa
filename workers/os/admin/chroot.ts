// chroot and nsenter: run a command in another root.
import type { ErrnoError } from '../fs/errno.ts'
import { attempt } from '../fs/errno.ts'
import { type Commands, command, execute, Failure } from './command.ts'

const exitCodeOf = ({ code }: ErrnoError): number => (code === 'ENOENT' ? 127 : 126)

const chroot = command(
  { usage: 'NEWROOT [COMMAND [ARG]...]', unsupported: 'userspec= groups= skip-chdir', stopAtOperand: true },
  ({ host, operands: [root, ...given] }) => {
    if (root === undefined) throw new Failure('chroot: missing operand', 125)
    const fs = attempt(() => host.fs.chroot(root))
    if (fs instanceof Error) throw new Failure(`chroot: cannot change root directory to '${root}': ${fs.message}`, 125)
    const argv = given.length > 0 ? given : [host.env['SHELL'] ?? '/bin/sh', '-i']
    return execute(
      host,
      argv,
      { fs, env: { ...host.env, PWD: '/' } },
      (error) => new Failure(`chroot: failed to run command '${argv[0]}': ${error.message}`, exitCodeOf(error)),
    )
  },
)

const nsenter = command(
  {
    usage: '[COMMAND [ARG]...]',
    flags: 't|target= a|all m|mount n|net p|pid u|uts',
    harmless: 'i|ipc',
    stopAtOperand: true,
  },
  ({ host, options, operands }) => {
    const pid = options.get('target')
    if (pid === undefined) throw new Failure('nsenter: no target PID specified')
    const target = host.processes.list().find((one) => `${one.pid}` === pid)
    if (!target) throw new Failure(`nsenter: cannot open /proc/${pid}/ns: No such file or directory`)
    if (!host.fs.can('SYS_ADMIN'))
      throw new Failure('nsenter: reassociate to namespaces failed: Operation not permitted')
    const own = host.processes.list().find((one) => one.pid === host.pid)?.process?.container
    const other = target.process?.container
    const fs = options.has('a', 'm') ? host.fs.chroot(`/proc/${pid}/root`) : host.fs
    const argv = operands.length > 0 ? operands : ['/bin/sh']
    const container = {
      pids: (options.has('a', 'p') ? other : own)?.pids,
      hostname: options.has('a', 'u') ? (other ?? host.kernel.state).hostname : host.hostname,
      program: (name: string) => (options.has('a', 'm') ? other : own)?.program(name),
    }
    const address = options.has('a', 'n') ? (target.process?.address ?? host.machine.address) : host.address
    return execute(
      host,
      argv,
      { fs, container, address, env: { ...host.env, PWD: fs.cwd } },
      (error) => new Failure(`nsenter: failed to execute ${argv[0]}: ${error.message}`, exitCodeOf(error)),
    )
  },
)

export const commands: Commands = { chroot, nsenter }
