// Reads and writes the files that scp copies, on either end of the connection.
import type { CopiedFile } from '../../protocols/ssh.ts'
import { attempt } from '../fs/errno.ts'
import type { FileSystem } from '../fs/file-system.ts'
import { joinPath, lastComponent, maxTreeDepth } from '../tools/files/tree-walk.ts'
import { fnmatch } from '../tools/format/fnmatch.ts'

/** Gets a message without the program name. */
type Report = (message: string) => void

/** Expands wildcards. A pattern that matches nothing stands for itself. */
export function expandPattern(fs: FileSystem, pattern: string): string[] {
  const steps = pattern.match(/[^/]+/g) ?? []
  let paths = [pattern.startsWith('/') ? '/' : '']
  for (const step of steps)
    paths = paths.flatMap((path) => {
      const matches = (name: string): boolean => fnmatch(step, name) && name.startsWith('.') === step.startsWith('.')
      const names = /[*?[]/.test(step) ? fs.tryReaddir(path || '.').filter(matches) : [step]
      return names.map((name) => (path ? joinPath(path, name) : name))
    })
  const found = paths.filter((path) => fs.access(path))
  return found.length > 0 ? found : [pattern]
}

/** Links are followed. */
export function readTree(fs: FileSystem, path: string, isRecursive: boolean, report: Report, depth = 0): CopiedFile[] {
  const result = attempt((): CopiedFile[] => {
    const { type, mode, mtimeMs } = fs.stat(path)
    const attributes = { name: lastComponent(path), mode, mtimeMs }
    if (type === 'file') return [{ ...attributes, content: fs.readContent(path) }]
    if (type === 'directory' && isRecursive && depth < maxTreeDepth) {
      const children = fs.readdir(path).flatMap((name) => readTree(fs, joinPath(path, name), true, report, depth + 1))
      return [{ ...attributes, children }]
    }
    report(`${path}: not a regular file`)
    return []
  })
  if (Array.isArray(result)) return result
  report(`${path}: ${result.message}`)
  return []
}

export function writeTrees(
  fs: FileSystem,
  files: readonly CopiedFile[],
  target: string,
  preserves: boolean,
  report: Report,
): void {
  const isDirectory = fs.tryStat(target)?.type === 'directory'
  if (!isDirectory && files.length > 1)
    return report(`${target}: ${fs.access(target) ? 'Not a directory' : 'No such file or directory'}`)
  for (const file of files) {
    const path = isDirectory ? joinPath(target, file.name) : target
    const error = attempt(() => {
      if ('content' in file) fs.writeContent(path, file.content, file.mode)
      else {
        if (fs.tryStat(path)?.type !== 'directory') fs.mkdir(path, { mode: file.mode | 0o700 })
        writeTrees(fs, file.children, path, preserves, report)
      }
      if (!preserves) return
      fs.chmod(path, file.mode)
      fs.utimes(path, file.mtimeMs)
    })
    if (error)
      report(
        `dest open "${path}": ${error.code === 'EISDIR' && !fs.access(path) ? 'No such file or directory' : error.message}`,
      )
  }
}
