// The option files that mysqld and its clients read.
import type { FileSystem } from '../../os/fs/file-system.ts'
import type { Host } from '../../simulation/host.ts'
import { flagValue } from '../server-flags.ts'
import { isBefore } from '../version.ts'

export type Option = readonly [name: string, value: string | undefined]

/** Depending on its variant, the real image has one of these, which includes the directories. */
const mainFiles = ['/etc/my.cnf', '/etc/mysql/my.cnf']
const maxIncludeDepth = 10

/** The options of the groups, in the order in which they apply. */
export function readOptionFiles(
  { fs, env }: Host,
  args: readonly string[],
  groups: readonly string[],
  version: string,
  fail: (message: string) => never,
): Option[] {
  if (args.includes('--no-defaults')) return []
  const included = [
    ...filesIn(fs, '/etc/mysql/conf.d'),
    ...(isBefore(version, 8) ? filesIn(fs, '/etc/mysql/mysql.conf.d') : []),
  ]
  const named = (flag: string): string[] | undefined => {
    const path = flagValue(args, flag)?.replace(/^~(?=\/)/, env['HOME'] ?? '')
    if (!path) return undefined
    if (fs.access(path)) return [path]
    return mainFiles.includes(path) ? included : fail(`Could not open required defaults file: ${path}`)
  }
  const files = named('--defaults-file') ?? [
    ...mainFiles,
    ...included,
    ...(env['MYSQL_HOME'] ? [`${env['MYSQL_HOME']}/my.cnf`] : []),
    ...(named('--defaults-extra-file') ?? []),
    `${env['HOME']}/.my.cnf`,
  ]
  const suffix = flagValue(args, '--defaults-group-suffix') ?? env['MYSQL_GROUP_SUFFIX'] ?? ''
  const headers = groups.flatMap((group) => [`[${group}]`, `[${group}${suffix.toLowerCase()}]`])
  return files.flatMap((path) => readFile(fs, path, headers, 0))
}

function filesIn(fs: FileSystem, directory: string): string[] {
  return fs.tryReaddir(directory).flatMap((name) => (name.endsWith('.cnf') ? `${directory}/${name}` : []))
}

function readFile(fs: FileSystem, path: string, headers: readonly string[], depth: number): Option[] {
  let header = ''
  return (depth > maxIncludeDepth ? '' : (fs.tryRead(path) ?? '')).split('\n').flatMap((text): Option[] => {
    const line = text.replace(/("[^"]*"|'[^']*')|^\s*;.*|#.*/gs, '$1').trim()
    const [, isDirectory, included] = /^!include(dir)?\s+(.*)/.exec(line) ?? []
    if (included)
      return (isDirectory ? filesIn(fs, included) : [included]).flatMap((file) =>
        readFile(fs, file, headers, depth + 1),
      )
    if (line.startsWith('[')) header = line.toLowerCase()
    const [, name, , value] = /^([\w.-]+)\s*(?:=\s*(['"]?)(.*)\2)?$/.exec(line) ?? []
    return name && headers.includes(header) ? [[name, value?.replace(/\\([\\'"])/g, '$1')]] : []
  })
}
