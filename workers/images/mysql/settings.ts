// The options of mysqld, from its option files and its command line.
import type { FileSystem } from '../../os/fs/file-system.ts'
import { flagValue, isPort } from '../server-flags.ts'
import { optionNames } from './option-names.ts'

type Option = readonly [name: string, value: string | undefined]
type Fail = (message: string) => never

const pluginOption =
  /^(audit-log|authentication|clone|connection-control|group-replication|keyring|mysqlx|ndb\w*|performance-schema|rpl-semi-sync|thread-pool|validate-password)(?![a-z])/
const fileOption = /^(defaults-file|defaults-extra-file|defaults-group-suffix|no-defaults)$/
const shortOptions: Readonly<Record<string, string>> = {
  P: 'port',
  u: 'user',
  h: '-h',
  b: 'basedir',
  t: 'tmpdir',
  C: 'character-set-server',
}
const maxIncludeDepth = 10

/** By name, with dashes. A later option overrides an earlier one. */
export function readOptions(fs: FileSystem, args: readonly string[], fail: Fail): Map<string, string | undefined> {
  const [only, extra] = [flagValue(args, '--defaults-file'), flagValue(args, '--defaults-extra-file')]
  for (const path of [only, extra]) if (path && !fs.access(path)) fail(`Could not open required defaults file: ${path}`)
  const standard = [
    '/etc/my.cnf',
    '/etc/mysql/my.cnf',
    ...filesIn(fs, '/etc/mysql/conf.d'),
    ...filesIn(fs, '/etc/mysql/mysql.conf.d'),
  ]
  const files = args.includes('--no-defaults') ? [] : only ? [only] : [...standard, ...(extra ? [extra] : [])]
  const options = new Map<string, string | undefined>()
  for (const [typed, value] of [...files.flatMap((path) => readFile(fs, path, 0)), ...parseArguments(args, fail)]) {
    const name = typed.replaceAll('_', '-').replace(/^loose-/, '')
    const isKnown = [name, name.replace(/^(skip|disable|enable|maximum)-/, '')].some(
      (one) => optionNames.has(one) || pluginOption.test(one) || fileOption.test(one) || one === '-h',
    )
    if (!isKnown && !/^loose[-_]/.test(typed))
      fail(value === undefined ? `unknown option '--${typed}'.` : `unknown variable '${typed}=${value}'.`)
    if (name === 'port' && !isPort(value ?? '')) fail(`Error while setting value '${value ?? ''}' to 'port'.`)
    if (!fileOption.test(name)) options.set(name, value)
  }
  return options
}

/** A word after an option without `=` is its value. */
function parseArguments(args: readonly string[], fail: Fail): Option[] {
  return args.flatMap((arg, at): Option[] => {
    if (!arg.startsWith('-')) return []
    const next = args[at + 1]?.startsWith('-') ? undefined : args[at + 1]
    const [, name, value] = /^--([^=]+)(?:=(.*))?$/s.exec(arg) ?? []
    if (name) return [[name, value ?? next]]
    return [[shortOptions[arg.charAt(1)] ?? fail(`unknown option '${arg}'.`), arg.slice(2) || next]]
  })
}

function filesIn(fs: FileSystem, directory: string): string[] {
  return fs.tryReaddir(directory).flatMap((name) => (name.endsWith('.cnf') ? `${directory}/${name}` : []))
}

function readFile(fs: FileSystem, path: string, depth: number): Option[] {
  let group = ''
  return (depth > maxIncludeDepth ? '' : (fs.tryRead(path) ?? '')).split('\n').flatMap((text): Option[] => {
    const line = text.replace(/^\s*;.*|#.*/s, '').trim()
    const [, isDirectory, included] = /^!include(dir)?\s+(.*)/.exec(line) ?? []
    if (included)
      return (isDirectory ? filesIn(fs, included) : [included]).flatMap((file) => readFile(fs, file, depth + 1))
    if (line.startsWith('[')) group = line.toLowerCase()
    const [, name, value] = /^([\w.-]+)\s*(?:=\s*['"]?(.*?)['"]?)?$/.exec(line) ?? []
    return name && (group === '[mysqld]' || group === '[server]') ? [[name, value]] : []
  })
}
