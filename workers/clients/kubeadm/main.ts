// kubeadm on the machines of a running cluster: upgrades, certificates, tokens and single phases of `init`.

import { isApiError } from '../../client-go/rest-client.ts'
import { ConfigError } from '../../component-base/run.ts'
import { flagTable } from '../../lib/flags/flag-table.ts'
import { flagUsage } from '../../lib/flags/flag-usage.ts'
import type { FlagTable } from '../../lib/flags/pflag.ts'
import { parseLine, unsupportedFlags } from '../../lib/flags/pflag.ts'
import { ErrnoError } from '../../os/fs/errno.ts'
import type { Host, Program } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { certificateCommands } from './certificates.ts'
import type { Command, Commands } from './command.ts'
import { phaseCommands } from './init-phases.ts'
import { fail, KubeadmError } from './kubeadm-error.ts'
import { tokenCommands } from './tokens.ts'
import { applyUpgrade } from './upgrade/apply.ts'
import { ClusterView } from './upgrade/cluster-view.ts'
import { upgradeNode } from './upgrade/node.ts'
import { planUpgrade } from './upgrade/plan.ts'
import { versionCommands } from './version.ts'

const upgradeFlags =
  'certificate-renewal:bool=true dry-run:bool etcd-upgrade:bool=true ignore-preflight-errors:list kubeconfig'
const planOptions = 'allow-experimental-upgrades:bool allow-release-candidate-upgrades:bool config print-config:bool'

const commands: Commands = {
  ...certificateCommands,
  ...phaseCommands,
  ...tokenCommands,
  ...versionCommands,
  'upgrade apply': {
    flags: `${upgradeFlags} f|force:bool y|yes:bool`,
    unsupported: `${planOptions} patches skip-phases`,
    maxArgs: 1,
    run: async (call) => applyUpgrade(await ClusterView.open(call), call.args[0] ?? ''),
  },
  'upgrade node': {
    flags: upgradeFlags,
    unsupported: 'config patches skip-phases',
    run: async (call) => upgradeNode(await ClusterView.open(call)),
  },
  'upgrade plan': {
    flags: 'ignore-preflight-errors:list kubeconfig',
    unsupported: `${planOptions} etcd-upgrade:bool=true o|output=text`,
    maxArgs: 1,
    run: async (call) => planUpgrade(await ClusterView.open(call), call.args[0]),
  },
}

export const kubeadm: Program = async (host) => {
  try {
    await dispatch(host)
    return 0
  } catch (error) {
    if (
      !(
        error instanceof KubeadmError ||
        error instanceof ConfigError ||
        error instanceof ErrnoError ||
        error instanceof NetworkError ||
        isApiError(error)
      )
    )
      throw error
    const message = error instanceof ErrnoError ? `open ${error.path}: ${error.message.toLowerCase()}` : error.message
    host.stdio.stderr(`error: ${message}\nTo see the stack trace of this error execute with --v=5 or higher\n`)
    return 1
  }
}

async function dispatch(host: Host): Promise<void> {
  const isHelp = host.args[0] === 'help'
  const { name, rest } = findCommand(host.args.slice(isHelp ? 1 : 0))
  const command = commands[name]
  const word = rest[0]
  if (!command && word?.startsWith('-') === false)
    fail(`kubeadm ${`${name} ${word}`.trim()}: not simulated: ${subcommandsOf(name).join(', ')} are`)
  if (name === 'init' && !isHelp && word !== '--help' && word !== '-h')
    fail(
      'kubeadm init: not simulated: the cluster was set up when it booted. "kubeadm init phase" repeats single phases',
    )
  const table = tableOf(command)
  const { flags, args } = parseLine(rest, table, (message) => new KubeadmError(message))
  if (isHelp || flags.bool('help') || name === '') return host.stdio.stdout(usage(name, table))
  if (!command) fail(`missing subcommand; "${name}" is not meant to be run on its own`)
  for (const flag of unsupportedFlags(table, flags)) fail(`--${flag} is not supported in this simulation`)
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
  return `Usage:\n  kubeadm ${name && `${name} `}${list ? `[command]\n\nAvailable Commands:\n${list}` : '[flags]\n'}\nFlags:\n${flagUsage(table)}`
}
