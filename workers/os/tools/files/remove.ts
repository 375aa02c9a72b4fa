// rm, rmdir and unlink.
import type { Commands } from '../../admin/command.ts'
import { attempt, ErrnoError } from '../../fs/errno.ts'
import { type Context, tool } from '../context.ts'
import { joinPath, lastComponent, parentPath, readDirectory } from './tree-walk.ts'

/** Returns whether `path` is gone. */
async function remove(io: Context, path: string): Promise<boolean> {
  const { fs, options } = io
  const [what, mode] = [`cannot remove '${path}'`, options.last('f', 'i')]
  const stat = attempt(() => fs.lstat(path))
  if (stat instanceof ErrnoError) {
    if (mode !== 'f' || !['ENOENT', 'ENOTDIR'].includes(stat.code)) io.warn(`${what}: ${stat.message}`)
    return false
  }
  const isDirectory = stat.type === 'directory'
  if (isDirectory && options.has('r')) {
    let isEmpty = true
    for (const name of readDirectory(io, path, what)) isEmpty = (await remove(io, joinPath(path, name))) && isEmpty
    if (!isEmpty) return false
  }
  const kind = isDirectory
    ? 'directory'
    : stat.type === 'symlink'
      ? 'symbolic link'
      : `regular ${stat.size ? '' : 'empty '}file`
  if (mode === 'i' && !(await io.confirm(`remove ${kind} '${path}'`))) return false
  if (!io.try(what, () => (isDirectory && options.has('r', 'd') ? fs.rmdir(path) : fs.unlink(path)))) return false
  if (options.has('v')) io.print(`removed ${isDirectory ? 'directory ' : ''}'${path}'`)
  return true
}

const rm = tool(
  { usage: 'FILE...', flags: 'r|R|recursive f|force i d|dir v|verbose no-preserve-root', harmless: 'preserve-root' },
  async (io) => {
    const { options } = io
    if (!options.has('f')) io.expectOperands(1)
    for (const path of io.operands) {
      if (options.has('r') && /^\.\.?$/.test(lastComponent(path)))
        io.warn(`refusing to remove '.' or '..' directory: skipping '${path}'`)
      else if (options.has('r') && /^\/+$/.test(path) && !options.has('no-preserve-root'))
        io.warn("it is dangerous to operate recursively on '/'\nrm: use --no-preserve-root to override this failsafe")
      else await remove(io, path)
    }
  },
)

const rmdir = tool({ usage: 'DIRECTORY...', flags: 'p|parents v|verbose ignore-fail-on-non-empty' }, (io) => {
  const { fs, options } = io
  io.expectOperands(1)
  for (const operand of io.operands)
    for (let path = operand; ; path = parentPath(path)) {
      if (options.has('v')) io.print(`rmdir: removing directory, '${path}'`)
      if (options.has('ignore-fail-on-non-empty') && fs.tryReaddir(path).length > 0) break
      const isRemoved = io.try(`failed to remove ${path === operand ? '' : 'directory '}'${path}'`, () =>
        fs.rmdir(path),
      )
      if (!isRemoved || !options.has('p') || !/[^/]\/+[^/]/.test(path)) break
    }
})

const unlink = tool({ usage: 'FILE' }, (io) => {
  io.expectOperands(1, 1)
  for (const path of io.operands) io.try(`cannot unlink '${path}'`, () => io.fs.unlink(path))
})

export const commands: Commands = { rm, rmdir, unlink }
