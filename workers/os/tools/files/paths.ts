// Tools that compute paths: basename, dirname, pwd, readlink and realpath.
import type { Commands } from '../../admin/command.ts'
import { attempt, ErrnoError } from '../../fs/errno.ts'
import type { FileSystem } from '../../fs/file-system.ts'
import { absolutePath } from '../../fs/path.ts'
import { tool } from '../context.ts'
import { lastComponent, parentPath, relativePath } from './tree-walk.ts'

const basename = tool({ usage: 'NAME [SUFFIX]', flags: 'a|multiple s|suffix= z|zero', stopAtOperand: true }, (io) => {
  const { options, operands } = io
  const isMultiple = options.has('a', 's')
  io.expectOperands(1, isMultiple ? undefined : 2)
  const suffix = (isMultiple ? options.get('s') : operands[1]) ?? ''
  for (const path of isMultiple ? operands : operands.slice(0, 1)) {
    const name = lastComponent(path)
    io.out(name.slice(0, name !== suffix && name.endsWith(suffix) ? name.length - suffix.length : undefined))
    io.out(options.has('z') ? '\0' : '\n')
  }
})

const dirname = tool({ usage: 'NAME...', flags: 'z|zero' }, (io) => {
  io.expectOperands(1)
  for (const path of io.operands) io.out(parentPath(path) + (io.options.has('z') ? '\0' : '\n'))
})

/** Resolves all links. `mayBeMissing` is the number of trailing components that need not exist. */
export function canonicalPath(fs: FileSystem, path: string, mayBeMissing: number): string {
  const resolved = attempt(() => fs.realpath(path))
  if (typeof resolved === 'string') return resolved
  if (mayBeMissing === 0 || resolved.code !== 'ENOENT' || path === '') throw resolved
  if (fs.tryLstat(path)?.type === 'symlink')
    return canonicalPath(fs, absolutePath(fs.realpath(parentPath(path)), fs.readlink(path)), mayBeMissing)
  return absolutePath(canonicalPath(fs, parentPath(path), mayBeMissing - 1), lastComponent(path))
}

const missingComponents = { e: 0, f: 1, m: Number.POSITIVE_INFINITY }

const readlink = tool(
  {
    usage: 'FILE...',
    flags: 'f|canonicalize e|canonicalize-existing m|canonicalize-missing n|no-newline v|verbose',
    harmless: 'q|quiet s|silent',
  },
  (io) => {
    const { fs, options } = io
    io.expectOperands(1)
    const mode = options.last('e', 'f', 'm')
    let code = 0
    for (const path of io.operands) {
      const target = attempt(() => (mode ? canonicalPath(fs, path, missingComponents[mode]) : fs.readlink(path)))
      if (!(target instanceof ErrnoError)) io.out(options.has('n') ? target : `${target}\n`)
      else if (options.has('v')) io.warn(`${path}: ${target.message}`)
      else code = 1
    }
    return code
  },
)

const realpath = tool(
  {
    usage: 'FILE...',
    flags: 'e|canonicalize-existing m|canonicalize-missing s|strip|no-symlinks relative-to=',
    harmless: 'P|physical',
  },
  (io) => {
    const { fs, options } = io
    io.expectOperands(1)
    const resolve = (path: string): string =>
      options.has('s')
        ? absolutePath(fs.cwd, path)
        : canonicalPath(fs, path, missingComponents[options.last('e', 'm') ?? 'f'])
    const base = options.get('relative-to')
    for (const path of io.operands)
      io.try(path, () => io.print(base === undefined ? resolve(path) : relativePath(resolve(base), resolve(path))))
  },
)

const pwd = tool({ flags: 'L|logical P|physical' }, (io) =>
  io.print((io.options.last('L', 'P') === 'L' && io.host.env['PWD']) || io.fs.realpath('.')),
)

export const commands: Commands = { basename, dirname, pwd, readlink, realpath }
