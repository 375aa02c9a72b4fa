// adduser and addgroup of BusyBox and Debian, as Dockerfiles use them. Both are fronts for useradd and groupadd here.

import { notSupported } from '../../apimachinery/not-supported.ts'
import type { Program } from '../../simulation/host.ts'
import { type Commands, command, Failure, type Invocation, isBusybox } from '../admin/command.ts'
import { findGroup } from './accounts.ts'
import { commands as shadow } from './useradd.ts'

function run({ host }: Invocation, name: string, args: readonly string[]): Promise<number> {
  const { stdout, stderr } = host.stdio
  const child = host.processes.run(name, shadow[name] as Program, {
    args,
    calledAs: host.calledAs,
    stdout,
    stderr,
    quiet: true,
  })
  const ended = host.signal()
  let exitCode = 0
  child.onExit(({ code }) => {
    exitCode = code
    ended.notify()
  })
  return ended.wait().then(() => exitCode)
}

/** Passes on the options that were given, under the flags of shadow-utils. */
function translate({ options }: Invocation, flags: Readonly<Record<string, string>>): string[] {
  return Object.entries(flags).flatMap(([own, flag]) => (options.has(own) ? [flag, options.get(own) ?? ''] : []))
}

function addMember(invocation: Invocation): Promise<number> {
  const [user = '', group = ''] = invocation.operands
  return run(invocation, 'usermod', ['-aG', group, user])
}

const adduser = command(
  {
    usage: 'USER [GROUP]',
    flags:
      'h|home= g|gecos|comment= s|shell= G|ingroup|gid= u|uid= S|system D|disabled-password|disabled-login H|no-create-home group',
    harmless: 'q|quiet',
  },
  (invocation) => {
    const { fs, options, operands } = invocation
    const isDebian = !isBusybox(fs)
    if (isDebian && operands.length === 2) return addMember(invocation)
    if (!options.has('D', 'S'))
      throw new Failure(notSupported('adduser: setting a password', 'Use --disabled-password.'))
    const [name = '', group] = operands
    const isSystem = options.has('S')
    const sharedGroup = isSystem && !options.has('G', 'group') && findGroup(fs, 'nogroup') ? 'nogroup' : undefined
    const primary = group ?? sharedGroup
    return run(invocation, 'useradd', [
      ...(isSystem ? ['-r', '-s', '/sbin/nologin'] : []),
      ...(options.has('H') || (isDebian && isSystem && !options.has('h')) ? [] : ['-m']),
      ...(primary ? ['-g', primary] : []),
      ...translate(invocation, { h: '-d', g: '-c', s: '-s', G: '-g', u: '-u' }),
      name,
    ])
  },
)

const addgroup = command({ usage: '[USER] GROUP', flags: 'g|gid= S|system', harmless: 'q|quiet' }, (invocation) => {
  const { options, operands } = invocation
  if (operands.length === 2) return addMember(invocation)
  return run(invocation, 'groupadd', [
    ...(options.has('S') ? ['-r'] : []),
    ...translate(invocation, { g: '-g' }),
    ...operands,
  ])
})

export const commands: Commands = { addgroup, adduser }
