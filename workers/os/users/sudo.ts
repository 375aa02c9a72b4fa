// sudo, su and newgrp. Accounts have no passwords: a sudoers rule is enough for sudo, and only root can use su.
import { type Commands, command, execute, Failure, type Invocation } from '../admin/command.ts'
import { matchesWildcard } from '../admin/format.ts'
import { isInGroup, rootCredentials } from '../fs/credentials.ts'
import { defaultPath, findInPath } from '../fs/executable.ts'
import type { FileSystem } from '../fs/file-system.ts'
import { configLines } from '../kernel/config-files.ts'
import { findGroup, findUser, loginAs, userName } from './accounts.ts'

type Rule = { readonly runAs: readonly string[]; readonly commands: readonly string[]; readonly text: string }

/** The caller's rules and the variables of `env_keep`. Aliases and negation are not supported and match nothing. */
function readSudoers(fs: FileSystem): { rules: Rule[]; kept: string[] } {
  const root = fs.with({ credentials: rootCredentials })
  const included = root.tryReaddir('/etc/sudoers.d').filter((name) => !name.includes('.'))
  const lines = ['', ...included.map((name) => `.d/${name}`)].flatMap((suffix) =>
    configLines(root.tryRead(`/etc/sudoers${suffix}`)),
  )
  const isCaller = (who: string) =>
    who.startsWith('%')
      ? isInGroup(fs.credentials, findGroup(fs, who.slice(1))?.gid ?? -1)
      : who === 'ALL' || who === userName(fs, fs.credentials.uid)
  const rules = lines.flatMap((line): Rule[] => {
    const [, who = '', text = '', runAs = 'root', list = ''] =
      /^(\S+)\s+ALL\s*=\s*((?:\(([^:)]*)[^)]*\))?\s*(?:[A-Z]+:\s*)*([^!]+))$/.exec(line) ?? []
    return isCaller(who) ? [{ runAs: runAs.split(/,\s*/), commands: list.split(/,\s*/), text }] : []
  })
  return {
    rules,
    kept: lines.flatMap((line) => /^Defaults\s+env_keep\s*\+?=\s*"?([^"]*)/.exec(line)?.[1]?.split(' ') ?? []),
  }
}

function keptVariables({ host }: Invocation, names: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    Object.entries(host.env).filter(([name]) => name.startsWith('TERM') || names.includes(name)),
  )
}

function allows(
  fs: FileSystem,
  { runAs, commands }: Rule,
  target: string,
  [name = '', ...args]: readonly string[],
): boolean {
  const file = fs.tryLocate(name.includes('/') ? name : (findInPath(fs, name) ?? ''))?.inode
  const matches = (entry: string) => {
    const [path = '', ...pattern] = entry.split(' ')
    return (
      file !== undefined &&
      fs.tryLocate(path)?.inode === file &&
      matchesWildcard(pattern.join(' ') || '*', args.join(' '))
    )
  }
  return (runAs.includes('ALL') || runAs.includes(target)) && (commands.includes('ALL') || commands.some(matches))
}

const sudo = command(
  {
    usage: '[NAME=VALUE]... [COMMAND [ARG]...]',
    flags: 'u|user= g|group= i|login s|shell E|preserve-env H|set-home l|list v|validate k',
    harmless: 'n|non-interactive S|stdin',
    stopAtOperand: true,
  },
  (invocation) => {
    const { host, fs, options, operands, print } = invocation
    const { uid, gid, noNewPrivileges } = fs.credentials
    if (uid !== 0 && noNewPrivileges)
      throw new Failure('sudo: The "no new privileges" flag is set, which prevents sudo from running as root.')
    const caller = userName(fs, uid)
    const { rules, kept } = readSudoers(fs)
    if (rules.length === 0) throw new Failure(`${caller} is not in the sudoers file.`)
    if (options.has('l'))
      return print(
        `User ${caller} may run the following commands on ${host.hostname}:`,
        ...rules.map(({ text }) => `    ${text}`),
      )
    const user = findUser(fs, options.get('u')?.replace(/^#/, '') ?? (options.has('g') ? uid : 0))
    if (!user) throw new Failure(`sudo: unknown user ${options.get('u') ?? 'root'}`)
    const group = options.has('g') ? findGroup(fs, options.get('g') ?? '') : user
    if (!group) throw new Failure(`sudo: unknown group ${options.get('g')}`)
    let argv = [...operands]
    const assigned: Record<string, string> = {}
    for (let found = /^(\w+)=(.*)$/s.exec(argv[0] ?? ''); found; found = /^(\w+)=(.*)$/s.exec(argv[0] ?? '')) {
      assigned[found[1] ?? ''] = found[2] ?? ''
      argv.shift()
    }
    const script = argv.length > 0 ? ['-c', argv.map((word) => word.replace(/[^\w$-]/g, '\\$&')).join(' ')] : []
    if (options.has('i', 's'))
      argv = options.has('i') ? [user.shell, '-l', ...script] : [host.env['SHELL'] ?? user.shell, ...script]
    if (argv.length === 0 && options.has('v', 'k')) return
    if (argv.length === 0) throw new Failure('usage: sudo [-EHis] [-g group] [-u user] [VAR=value] [command [arg ...]]')
    if (!rules.some((rule) => allows(fs, rule, user.name, argv)))
      throw new Failure(
        `Sorry, user ${caller} is not allowed to execute '${argv.join(' ')}' as ${user.name} on ${host.hostname}.`,
      )
    const session = loginAs(fs, user)
    const cwd = options.has('i') ? session.fs.cwd : fs.cwd
    const env = {
      ...session.env,
      ...(options.has('E') ? host.env : keptVariables(invocation, kept)),
      ...(options.has('i', 'H') && { HOME: user.home }),
      USER: user.name,
      PATH: defaultPath,
      PWD: cwd,
      SUDO_USER: caller,
      SUDO_UID: `${uid}`,
      SUDO_GID: `${gid}`,
      ...assigned,
    }
    const view = fs.with({ cwd, credentials: { ...session.fs.credentials, gid: group.gid } })
    return execute(host, argv, { fs: view, env }, () => new Failure(`sudo: ${argv[0]}: command not found`))
  },
)

const su = command(
  { usage: '[-] [USER [ARG]...]', flags: 'c|command= l|login s|shell= m|p|preserve-environment' },
  (invocation) => {
    const { host, fs, options, operands } = invocation
    const isLogin = options.has('l') || operands[0] === '-'
    const [name = 'root', ...args] = operands.slice(Number(operands[0] === '-'))
    const user = findUser(fs, name)
    if (!user)
      throw new Failure(`su: user ${name} does not exist or the user entry does not contain all the required fields`)
    if (fs.credentials.uid !== 0) throw new Failure('su: Authentication failure')
    if (!fs.can('SETUID') || !fs.can('SETGID')) throw new Failure('su: cannot set groups: Operation not permitted')
    const session = loginAs(fs, user)
    const cwd = isLogin ? session.fs.cwd : fs.cwd
    // sshd sets KUBECONFIG for root on a control plane, in place of a profile.
    const inherited = isLogin
      ? { ...keptVariables(invocation, user.uid === 0 ? ['KUBECONFIG'] : []), PATH: defaultPath }
      : host.env
    const env = options.has('m') ? host.env : { ...inherited, ...session.env, PWD: cwd }
    const argv = [
      options.get('s') ?? user.shell,
      ...(isLogin ? ['-l'] : []),
      ...(options.has('c') ? ['-c', options.get('c') ?? ''] : []),
      ...args,
    ]
    return execute(
      host,
      argv,
      { fs: session.fs.with({ cwd }), env },
      (error) => new Failure(`su: failed to execute ${argv[0]}: ${error.message}`, 127),
    )
  },
)

const newgrp = command({ usage: '[GROUP]' }, ({ host, fs, operands }) => {
  const { credentials } = fs
  const user = findUser(fs, credentials.uid)
  const isLogin = operands[0] === '-'
  const name = operands[Number(isLogin)] ?? user?.gid ?? credentials.gid
  const group = findGroup(fs, name)
  if (!group) throw new Failure(`newgrp: group '${name}' does not exist`)
  if (credentials.uid !== 0 && group.gid !== user?.gid && !group.members.includes(user?.name ?? ''))
    throw new Failure('newgrp: Permission denied.')
  const groups = [...new Set([...credentials.groups, credentials.gid])]
  const shell = host.env['SHELL'] ?? user?.shell ?? '/bin/sh'
  const view = fs.with({ credentials: { ...credentials, gid: group.gid, groups } })
  return execute(
    host,
    isLogin ? [shell, '-l'] : [shell],
    { fs: view, env: host.env },
    (error) => new Failure(`${shell}: ${error.message}`, 127),
  )
})

const nologin = command({ harmless: 'c= l i' }, ({ print }) => {
  print('This account is currently not available.')
  return 1
})

export const commands: Commands = { newgrp, nologin, su, sudo }
