// Executable files. A binary is a short text that names a program in the catalog, so it can be copied, moved, archived
// and saved like any other file.

import { ErrnoError } from './errno.ts'
import type { FileSystem } from './file-system.ts'
import type { ImageFiles } from './image.ts'
import { dirname } from './path.ts'

export const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

const magic = '\x7fELF'
const maxInterpreters = 4

export type ResolvedCommand = {
  /** The name in the program catalog. */
  readonly program: string
  /** The file that was found; for a script, the script. */
  readonly path: string
  /** For a script: the interpreter, its option, the script's path and the arguments. */
  readonly argv: readonly string[]
}

/** The content of an executable file. */
export function binary(program: string, version = ''): string {
  return `${magic} ${program} ${version}\n`
}

/** Image entries for programs that are installed under their own names. */
export function binaries(directory: string, programs: Iterable<string>, version = ''): ImageFiles {
  const entries = [...programs].map((name) => [`${directory}/${name}`, { text: binary(name, version), mode: 0o755 }])
  return Object.fromEntries(entries)
}

/** The first executable file of that name in `searchPath`. */
export function findInPath(fs: FileSystem, name: string, searchPath = defaultPath): string | undefined {
  return candidates(name, searchPath).find((path) => {
    const inode = fs.tryLocate(path)?.inode
    return inode?.type === 'file' && inode.permits(fs.credentials, 1)
  })
}

function candidates(name: string, searchPath: string): string[] {
  return searchPath.split(':').map((directory) => `${directory || '.'}/${name}`)
}

/**
 * The lookup of execvp(3). Throws ENOENT, EACCES, or ENOEXEC for a file without a `#!` line, which a shell then runs
 * itself. The error's `path` is the file at fault, which may be a script's interpreter.
 */
export function resolveCommand(fs: FileSystem, argv: readonly string[], searchPath = defaultPath): ResolvedCommand {
  const [name = ''] = argv
  const path = name.includes('/')
    ? name
    : (findInPath(fs, name, searchPath) ??
      candidates(name, searchPath).find((file) => fs.tryStat(file)?.type === 'file'))
  const assumed = fs.root.mount.assumeProgram?.(name)
  if (assumed && (path === undefined || isMissingFromImage(fs, path))) return { program: assumed, path: name, argv }
  if (path === undefined) throw new ErrnoError('ENOENT', name)
  const loaded = load(fs, path, argv, 0)
  return { program: loaded.program, path, argv: loaded.argv }
}

/** A file that is missing from a volume is really missing. */
function isMissingFromImage(fs: FileSystem, path: string): boolean {
  return fs.tryLocate(path)?.inode.type !== 'file' && (fs.tryLocate(dirname(path)) ?? fs.root).mount === fs.root.mount
}

function load(fs: FileSystem, path: string, argv: readonly string[], depth: number): Omit<ResolvedCommand, 'path'> {
  const { inode } = fs.locate(path)
  if (inode.type !== 'file' || !inode.permits(fs.credentials, 1)) throw new ErrnoError('EACCES', path)
  const { text } = inode
  if (text.startsWith(magic)) return { program: text.split(' ', 2)[1] ?? '', argv }
  const [, interpreter, rest = ''] = /^#![ \t]*([^ \t\n]+)([^\n]*)/.exec(text) ?? []
  if (interpreter === undefined) throw new ErrnoError('ENOEXEC', path)
  if (depth === maxInterpreters) throw new ErrnoError('ELOOP', path)
  const option = rest.trim()
  return load(fs, interpreter, [interpreter, ...(option ? [option] : []), path, ...argv.slice(1)], depth + 1)
}
