// kubeadm: finds the command, parses its flags and reports errors.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { flagTable } from '../../lib/flags/flag-table.ts'
import { flagUsage } from '../../lib/flags/flag-usage.ts'
import { type FlagTable, parseLine, unsupportedFlags } from '../../lib/flags/pflag.ts'
import type { Host, Program } from '../../simulation/host.ts'
import { certificateCommands } from './certificates.ts'
import type { Command, Commands } from './command.ts'
import { configCommands } from './config/commands.ts'
import { describeError } from './describe-error.ts'
import { fail, KubeadmError } from './kubeadm-error.ts'
import { kubeadmRelease, minorOf } from './release-defaults.ts'
import { tokenCommands } from './tokens.ts'
import { upgradeCommands } from './upgrade/commands.ts'
import { kubeconfigCommands } from './user-kubeconfig.ts'
import { versionCommands } from './version.ts'
import { initCommands } from './workflow/init.ts'
import { joinCommands } from './workflow/join.ts'
import { resetCommands } from './workflow/reset.ts'

const commands: Commands = {
  ...certificateCommands,
  ...configCommands,
  ...initCommands,
  ...joinCommands,
  ...kubeconfigCommands,
  ...resetCommands,
  ...tokenCommands,
  ...upgradeCommands,
  ...versionCommands,
}

export const kubeadm: Program = async (host) => {
  const minor = minorOf(kubeadmRelease(host))
  try {
    // Until 1.21, some commands were below `alpha`.
    await dispatch(host, host.args.slice(minor < 22 && host.args[0] === 'alpha' ? 1 : 0))
    return 0
  } catch (error) {
    const prefix = minor >= 34 ? 'error: ' : ''
    host.stdio.error(
      `${prefix}${describeError(error)}\nTo see the stack trace of this error execute with --v=5 or higher\n`,
    )
    return 1
  }
}

async function dispatch(host: Host, words: readonly string[]): Promise<void> {
  const isHelp = words[0] === 'help'
  const { name, rest } = findCommand(words.slice(isHelp ? 1 : 0))
  const command = commands[name]
  const word = rest[0]
  if (!command && word?.startsWith('-') === false)
    fail(notSupported(`"${`kubeadm ${name}`.trim()} ${word}"`, `Supported commands: ${subcommandsOf(name).join(', ')}`))
  const table = tableOf(command)
  const { flags, args } = parseLine(rest, table, (message) => new KubeadmError(message))
  if (isHelp || flags.bool('help') || name === '') return host.stdio.stdout(usage(name, table))
  if (!command) fail(`missing subcommand; "${name}" is not meant to be run on its own`)
  for (const flag of unsupportedFlags(table, flags)) fail(notSupported(`--${flag}`))
  const extra = args[command.maxArgs ?? 0]
  if (extra !== undefined) fail(`unknown command "${extra}" for "kubeadm ${name}"`)
  if (flags.int('v') > 0) host.stdio.stderr('Flag --v has no effect in this simulation\n')
  await command.run({ host, flags, args })
}

/** Flags may stand between the words of a command. */
function findCommand(words: readonly string[]): { readonly name: string; readonly rest: readonly string[] } {
  let name = ''
  const rest: string[] = []
  for (const word of words) {
    if (subcommandsOf(name).includes(word) && rest[0]?.startsWith('-') !== false) name = `${name} ${word}`.trim()
    else rest.push(word)
  }
  return { name, rest }
}

function subcommandsOf(name: string): readonly string[] {
  const prefix = name && `${name} `
  const names = Object.keys(commands).filter((one) => one.startsWith(prefix))
  return [...new Set(names.flatMap((one) => one.slice(prefix.length).split(' ', 1)))].sort()
}

function tableOf({ flags = '', unsupported = '' }: Partial<Command> = {}): FlagTable {
  return { ...flagTable(`${flags} h|help:bool v|v:int`), ...flagTable(`${unsupported} rootfs`, { unsupported: true }) }
}

function usage(name: string, table: FlagTable): string {
  const list = subcommandsOf(name)
    .map((one) => `  ${one}\n`)
    .join('')
  return `${commands[name]?.about?.concat('\n') ?? ''}Usage:\n  kubeadm ${name && `${name} `}${list ? `[command]\n\nAvailable Commands:\n${list}` : '[flags]\n'}\nFlags:\n${flagUsage(table)}`
}
