// helm: finds the command, parses its flags and runs it.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { flagUsage } from '../../lib/flags/flag-usage.ts'
import { type FlagTable, parseLine, unsupportedFlags } from '../../lib/flags/pflag.ts'
import type { Host, Program } from '../../simulation/host.ts'
import type { Command } from './command.ts'
import { createCommand, dependencyCommand, packageCommand, pullCommand, showCommand } from './commands/chart.ts'
import { getCommand, statusCommand } from './commands/get.ts'
import { envCommand, versionCommand } from './commands/info.ts'
import { installCommand, templateCommand, upgradeCommand } from './commands/install.ts'
import { lintCommand } from './commands/lint.ts'
import { historyCommand, listCommand } from './commands/list.ts'
import { rollbackCommand, testCommand, uninstallCommand } from './commands/manage.ts'
import { repoCommand, searchCommand } from './commands/repo.ts'
import { fail, HelmError, messageOf } from './errors.ts'
import { globalFlags } from './flags.ts'

const root: Command = {
  names: 'helm',
  short: 'The package manager for Kubernetes.',
  subcommands: [
    ...[
      createCommand,
      dependencyCommand,
      envCommand,
      getCommand,
      historyCommand,
      installCommand,
      lintCommand,
      listCommand,
    ],
    ...[
      packageCommand,
      pullCommand,
      repoCommand,
      rollbackCommand,
      searchCommand,
      showCommand,
      statusCommand,
      templateCommand,
    ],
    ...[testCommand, uninstallCommand, upgradeCommand, versionCommand],
  ],
}

const unsupportedCommands = /^helm (completion|plugin|push|registry|verify|repo index)$/

export const helm: Program = async (host) => {
  try {
    await run(host)
    return 0
  } catch (error) {
    host.stdio.error(`Error: ${messageOf(error)}\n`)
    return 1
  }
}

/** Releases are always stored in Secrets. The others have flags, which work. */
const unsupportedVariables =
  /^HELM_(DRIVER=(?!secrets?$)|(KUBE(APISERVER|ASGROUPS|ASUSER|CAFILE|TOKEN|INSECURE_SKIP_TLS_VERIFY|TLS_SERVER_NAME)|MAX_HISTORY)=)/

const nameOf = ({ names }: Command): string => names.split(' ')[0] ?? ''

async function run(host: Host): Promise<void> {
  const { stdout: out, error: err } = host.stdio
  const { command, path, words } = findCommand(host.args[0] === 'help' ? [...host.args.slice(1), '--help'] : host.args)
  const table: FlagTable = { ...globalFlags, ...command.flags }
  const { flags, args } = parseLine(words, table, (message) => new HelmError(message))
  if (flags.bool('help') || !command.run) return out(helpOf(command, path))
  for (const name of unsupportedFlags(table, flags)) fail(notSupported(`--${name}`))
  for (const [name, value] of Object.entries(host.env))
    if (value !== '' && unsupportedVariables.test(`${name}=${value}`)) fail(notSupported(name))
  for (const [name, { deprecated }] of Object.entries(table))
    if (deprecated && flags.has(name)) err(`Flag --${name} has been deprecated, ${deprecated}\n`)
  if (flags.has('output') && !['table', 'json', 'yaml'].includes(flags.string('output')))
    fail(`invalid argument "${flags.string('output')}" for "-o, --output" flag: invalid format type`)
  const [min, max] = command.argCount ?? [0, 0]
  if (args.length < min || args.length > max) {
    const count = args.length < min ? min : max
    const bound = min === max ? '' : args.length < min ? 'at least ' : 'at most '
    fail(
      `"${path}" ${max === 0 ? 'accepts no arguments' : `requires ${bound}${count} argument${count === 1 ? '' : 's'}`}\n\nUsage:  ${usageOf(command, path)}`,
    )
  }
  await command.run({ host, args, flags, out, err })
}

/** Flags may come before or between the words that name the command. */
function findCommand(typed: readonly string[]): { command: Command; path: string; words: string[] } {
  const words = [...typed]
  let [command, path] = [root, 'helm']
  for (let at = 0; command.subcommands && at < words.length; ) {
    const word = words[at] ?? ''
    if (word.startsWith('-')) {
      const spec = Object.entries(globalFlags).find(
        ([name, { short }]) => word === `--${name}` || word === `-${short}`,
      )?.[1]
      // Like cobra, it assumes that a subcommand's flag has a value.
      at += /^(-\w|--[\w-]+)$/.test(word) && spec?.type !== 'bool' && !/^(-h|--help)$/.test(word) ? 2 : 1
      continue
    }
    if (unsupportedCommands.test(`${path} ${word}`)) fail(notSupported(`"${path} ${word}"`))
    command =
      command.subcommands.find(({ names }) => names.split(' ').includes(word)) ??
      fail(`unknown command "${word}" for "${path}"\nRun '${path} --help' for usage.`)
    path += ` ${nameOf(command)}`
    words.splice(at, 1)
  }
  return { command, path, words }
}

function usageOf({ usage, subcommands }: Command, path: string): string {
  return subcommands ? `${path} [command]` : [path, usage, '[flags]'].filter(Boolean).join(' ')
}

function helpOf(command: Command, path: string): string {
  const { short, subcommands, flags, names } = command
  return [
    `${short}\n\nUsage:\n  ${usageOf(command, path)}\n`,
    names.includes(' ') && `Aliases:\n  ${names.replaceAll(' ', ', ')}\n`,
    subcommands &&
      `Available Commands:\n${subcommands.map((one) => `  ${nameOf(one).padEnd(11)} ${one.short}\n`).join('')}`,
    flags && `Flags:\n${flagUsage(flags)}`,
    `Global Flags:\n${flagUsage(globalFlags)}`,
  ]
    .filter(Boolean)
    .join('\n')
}
