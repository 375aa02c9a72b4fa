// The options of mysqld, from its option files and its command line.
import type { Host } from '../../simulation/host.ts'
import { isPort } from '../server-flags.ts'
import { isBefore, isKnownFrom } from '../version.ts'
import { type Option, readOptionFiles } from './option-files.ts'
import { optionNames } from './option-names.ts'
import { isRemovedOption } from './removed-options.ts'

type Fail = (message: string) => never

const pluginOption =
  /^(audit-log|authentication|clone|connection-control|group-replication|keyring|mysqlx|ndb\w*|performance-schema|rpl-semi-sync|thread-pool|validate-password)(?![a-z])/
const fileOption = /^(defaults-file|defaults-extra-file|defaults-group-suffix|no-defaults)$/
const shortOptions: Readonly<Record<string, string>> = {
  P: 'port',
  u: 'user',
  h: '-h',
  a: 'ansi',
  b: 'basedir',
  D: 'daemonize',
  L: 'language',
  r: 'chroot',
  s: 'symbolic-links',
  T: 'exit-info',
  v: 'verbose',
  W: 'log-warnings',
  t: 'tmpdir',
  C: 'character-set-server',
}

/** By name, with dashes. A later option overrides an earlier one. */
export function readOptions(
  host: Host,
  args: readonly string[],
  version: string,
  known: string | undefined,
  fail: Fail,
): Map<string, string | undefined> {
  const groups = ['mysqld', 'server', `mysqld-${version.split('.', 2).join('.')}`]
  const given = [...readOptionFiles(host, args, groups, version, fail), ...parseArguments(args, fail)]
  // A plugin brings its own options. Releases before 5.7 accept abbreviations, and not all of their names are listed.
  const knowsAllNames =
    (known === undefined ? !isBefore(version, 5, 7) : isKnownFrom(known, '5.7')) &&
    !given.some(([name]) => /plugin[-_]load/.test(name))
  const options = new Map<string, string | undefined>()
  for (const [typed, value] of given) {
    const name = typed.replaceAll('_', '-').replace(/^loose-/, '')
    const forms = [name, name.replace(/^(skip|disable|enable|maximum)-/, '')]
    const isRemoved = forms.some((one) => isRemovedOption(one, known))
    const isKnown = forms.some(
      (one) => optionNames.has(one) || pluginOption.test(one) || fileOption.test(one) || one === '-h',
    )
    // A name with a dot belongs to a component or a key cache.
    if ((isRemoved || (knowsAllNames && !isKnown)) && !/^loose[-_]|\./.test(typed))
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
