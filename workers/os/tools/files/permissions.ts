// chmod, chown and chgrp.
import type { Commands } from '../../admin/command.ts'
import { attempt } from '../../fs/errno.ts'
import type { Stat } from '../../fs/file-system.ts'
import { findGroup, findUser, groupName, userName } from '../../users/accounts.ts'
import { type Context, tool } from '../context.ts'
import { applyMode, modeString } from './mode.ts'
import { walkTree } from './tree-walk.ts'

const flags = 'R|recursive v|verbose c|changes f|silent|quiet reference='

/** The mode or owner (or the file of --reference), and the files to change. */
function argumentsOf(io: Context): readonly [wanted: string | Stat, files: readonly string[]] {
  const reference = io.options.get('reference')
  io.expectOperands(reference === undefined ? 2 : 1)
  if (reference === undefined) return [io.operands[0] ?? '', io.operands.slice(1)]
  return [io.must(`failed to get attributes of '${reference}'`, () => io.fs.stat(reference)), io.operands]
}

/** Returns whether the change succeeded. With -f, a failure has no message. */
function change(io: Context, what: string, path: string, call: () => void): boolean {
  return io.options.has('f') ? attempt(call) === undefined : io.try(io.isBusybox ? path : `${what} of '${path}'`, call)
}

const chmod = tool(
  {
    usage: 'MODE FILE...',
    flags,
    // `-x` is a mode, not an option. The empty clause that hides the dash changes nothing.
    rewrite: (args) =>
      args.map((arg, at) => (/^-[rwxXst]+(,|$)/.test(arg) && !args.slice(0, at).includes('--') ? `+,${arg}` : arg)),
  },
  (io) => {
    const { fs, options } = io
    const [wanted, files] = argumentsOf(io)
    const text = typeof wanted === 'string' ? wanted : wanted.mode.toString(8).padStart(5, '0')
    if (applyMode(text, 0, false, 0) === undefined) throw io.usageFailure(`invalid mode: '${text}'`)
    const describe = (mode: number): string =>
      `${mode.toString(8).padStart(4, '0')} (${modeString({ type: 'file', mode }).slice(1)})`
    let code = 0
    for (const file of files) {
      if (options.has('f') && !fs.access(file)) code = 1
      else
        for (const [path, stat] of walkTree(io, file, options.has('R'), true)) {
          if (stat.type === 'symlink') continue
          const mode = applyMode(text, stat.mode, stat.type === 'directory', fs.umask) ?? stat.mode
          if (!change(io, 'changing permissions', path, () => fs.chmod(path, mode))) code = 1
          else if (mode !== stat.mode && options.has('v', 'c'))
            io.print(`mode of '${path}' changed from ${describe(stat.mode)} to ${describe(mode)}`)
          else if (options.has('v')) io.print(`mode of '${path}' retained as ${describe(mode)}`)
        }
    }
    return code
  },
)

type Owner = { readonly uid: number | undefined; readonly gid: number | undefined }

/** `user`, `user:group`, `user:` (the login group) or `:group`, by name or number. */
export function parseOwner(io: Context, text: string): Owner {
  const [user = '', group] = text.split(':')
  const account = findUser(io.fs, user)
  const numberOf = (name: string): number | undefined => (/^\d+$/.test(name) ? Number(name) : undefined)
  const uid = account?.uid ?? numberOf(user)
  const gid = group ? (findGroup(io.fs, group)?.gid ?? numberOf(group)) : group === '' ? account?.gid : undefined
  if (user !== '' && uid === undefined) throw io.failure(`invalid user: '${text}'`)
  if (group && gid === undefined) throw io.failure(`invalid group: '${io.name === 'chown' ? text : group}'`)
  return { uid, gid }
}

const changeOwner = (isGroupOnly: boolean) =>
  tool(
    {
      usage: `${isGroupOnly ? 'GROUP' : '[OWNER][:[GROUP]]'} FILE...`,
      flags: `${flags} h|no-dereference`,
      harmless: 'P',
    },
    (io) => {
      const { fs, options } = io
      const [wanted, files] = argumentsOf(io)
      const owner = typeof wanted === 'string' ? parseOwner(io, isGroupOnly ? `:${wanted}` : wanted) : wanted
      const [uid, gid] = [isGroupOnly ? undefined : owner.uid, owner.gid]
      const [what, noFollow] = [uid === undefined ? 'group' : 'ownership', options.has('h', 'R')]
      const describe = (stat: Stat): string =>
        [
          ...(uid === undefined ? [] : [userName(fs, stat.uid)]),
          ...(gid === undefined ? [] : [groupName(fs, stat.gid)]),
        ].join(':')
      let code = 0
      for (const file of files)
        for (const [path, stat] of walkTree(io, file, options.has('R'), !noFollow)) {
          if (!change(io, `changing ${what}`, path, () => fs.chown(path, uid, gid, { noFollow }))) code = 1
          else if (options.has('v', 'c')) {
            const [before, after] = [describe(stat), describe(noFollow ? fs.lstat(path) : fs.stat(path))]
            if (before !== after) io.print(`changed ${what} of '${path}' from ${before} to ${after}`)
            else if (options.has('v')) io.print(`${what} of '${path}' retained as ${after}`)
          }
        }
      return code
    },
  )

export const commands: Commands = { chgrp: changeOwner(true), chmod, chown: changeOwner(false) }
