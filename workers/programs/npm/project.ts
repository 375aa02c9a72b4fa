import { Failure } from '../../os/admin/command.ts'
import type { FileSystem } from '../../os/fs/file-system.ts'
import { absolutePath } from '../../os/fs/path.ts'
import { ancestors, type Manifest } from './node-modules.ts'

export type Project = { readonly directory: string; readonly manifest: Manifest }

export function npmError(lines: readonly string[], exitCode = 1): Failure {
  return new Failure(lines.map((line) => `npm error ${line}`.trimEnd()).join('\n'), exitCode)
}

/** The nearest package.json. `fallback` stands in for a missing one. */
export function readProject(fs: FileSystem, prefix: string | undefined, fallback?: Manifest): Project {
  const start = absolutePath(fs.cwd, prefix ?? '.').replace(/\/$/, '')
  const directory = (prefix ? undefined : ancestors(start).find((path) => fs.access(`${path}/package.json`))) ?? start
  const path = `${directory}/package.json`
  if (!fs.access(path)) {
    if (fallback) return { directory, manifest: fallback }
    throw npmError(
      [
        'code ENOENT',
        'syscall open',
        `path ${path}`,
        `enoent Could not read package.json: Error: ENOENT: no such file or directory, open '${path}'`,
      ],
      254,
    )
  }
  const text = fs.readFile(path).replace(/^\ufeff/, '')
  try {
    return { directory, manifest: { ...JSON.parse(text) } }
  } catch {
    // The parser's message differs between browsers, and the run must not.
    throw npmError([
      'code EJSONPARSE',
      `JSON.parse Invalid package.json: ${path}`,
      'JSON.parse Note: package.json must be actual JSON, not just JavaScript.',
    ])
  }
}
