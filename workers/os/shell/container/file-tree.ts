// File access for the tools, relative to the shell's directory.
import { attempt, ErrnoError } from '../../fs/errno.ts'
import type { FileSystem } from '../../fs/file-system.ts'
import type { CommandScope } from './command.ts'

type FileScope = Pick<CommandScope, 'host' | 'container' | 'cwd'>

const filesOf = ({ host, cwd }: FileScope): FileSystem => host.fs.with({ cwd })

function problemOf(calls: () => void): string | undefined {
  const error = attempt(calls)
  return error instanceof ErrnoError ? error.message : undefined
}

export function readFile(scope: FileScope, path: string): string | undefined {
  return filesOf(scope).tryRead(path)
}

/** Returns the reason if it fails. */
export function writeFile(scope: FileScope, path: string, text: string, append = false): string | undefined {
  if (path === '/dev/stdout' || path === '/dev/stderr') return undefined
  return problemOf(() => filesOf(scope).writeFile(path, text, { append }))?.replace(
    /^No such.*/,
    'nonexistent directory',
  )
}

export function exists(scope: FileScope, path: string): boolean {
  return filesOf(scope).access(path)
}

export function isFile(scope: FileScope, path: string): boolean {
  return exists(scope, path) && !isFolder(scope, path)
}

export function isFolder(scope: FileScope, path: string): boolean {
  return filesOf(scope).tryStat(path)?.type === 'directory'
}

/** Directories end with a slash. */
export function listFolder(scope: FileScope, path: string): string[] {
  const fs = filesOf(scope)
  return fs.tryReaddir(path).map((name) => (fs.tryLstat(`${path}/${name}`)?.type === 'directory' ? `${name}/` : name))
}

export function makeFolder(scope: FileScope, path: string): string | undefined {
  return problemOf(() => filesOf(scope).mkdir(path, { recursive: true }))
}

export function removeTree(scope: FileScope, path: string): string | undefined {
  return problemOf(() => filesOf(scope).removeAll(path))
}
