// Paths and directory trees, for the tools that recurse.
import type { Stat } from '../../fs/file-system.ts'
import type { Context } from '../context.ts'

/** Deeper trees only come from loops, such as /proc/1/root with links followed. */
export const maxTreeDepth = 128

export function joinPath(directory: string, name: string): string {
  return directory.endsWith('/') ? directory + name : `${directory}/${name}`
}

/** Like basename(1): trailing slashes do not count. */
export function lastComponent(path: string): string {
  return /([^/]+)\/*$/.exec(path)?.[1] ?? path.slice(0, 1)
}

/** Like dirname(1). */
export function parentPath(path: string): string {
  return path.replace(/\/*[^/]*\/*$/, '') || (path.startsWith('/') ? '/' : '.')
}

export function relativePath(from: string, to: string): string {
  const [base, target] = [from.match(/[^/]+/g) ?? [], to.match(/[^/]+/g) ?? []]
  let shared = 0
  while (shared < base.length && base[shared] === target[shared]) shared++
  return [...base.slice(shared).map(() => '..'), ...target.slice(shared)].join('/') || '.'
}

/** In 1 KiB blocks. */
export function blocksOf({ type, size }: Stat): number {
  return type === 'symlink' ? 0 : Math.ceil(size / 4096) * 4
}

/**
 * Yields `path` and, with `isRecursive`, all below it, parents first. Follows no link except `path` itself, with
 * `followsTop`. What cannot be read is reported.
 */
export function* walkTree(
  io: Context,
  path: string,
  isRecursive: boolean,
  followsTop = false,
): Generator<readonly [path: string, stat: Stat]> {
  const found: Stat[] = []
  io.try(`cannot access '${path}'`, () => found.push(followsTop ? io.fs.stat(path) : io.fs.lstat(path)))
  const [stat] = found
  if (!stat) return
  yield [path, stat]
  if (!isRecursive || stat.type !== 'directory') return
  for (const name of readDirectory(io, path)) yield* walkTree(io, joinPath(path, name), true)
}

/** Reports a directory that cannot be read, and returns no names for it. */
export function readDirectory(io: Context, path: string, what = `cannot read directory '${path}'`): string[] {
  let names: string[] = []
  io.try(what, () => (names = io.fs.readdir(path)))
  return names
}
