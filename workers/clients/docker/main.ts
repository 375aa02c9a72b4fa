// docker and nerdctl. nerdctl has Docker's command line, but calls containerd directly and knows its namespaces.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { binaryVersion } from '../../os/packages/binary-version.ts'
import {
  commandNames,
  type FlagLists,
  findCommand,
  flagHelp,
  parseArguments,
} from '../../runtime-client/command-line.ts'
import { ClientError } from '../../runtime-client/connection.ts'
import type { Host, Program } from '../../simulation/host.ts'
import { type Client, flagsOf, report } from './client.ts'
import { type CommandTable, type Entry, sharedCommands } from './commands.ts'
import { info, listNamespaces, version } from './system.ts'

const shared: CommandTable = { ...sharedCommands, info, version, system: { commands: { info } } }

export const docker: Program = (host) =>
  run(host, 'docker', { flags: 'H|host v|version:bool', unsupported: 'c|context config D|debug:bool tls:bool' }, shared)

export const nerdctl: Program = (host) =>
  run(
    host,
    'nerdctl',
    { flags: 'a|address H|host n|namespace v|version:bool', unsupported: 'debug:bool snapshotter=overlayfs' },
    {
      ...shared,
      'namespace ns': { commands: { 'ls list': listNamespaces } },
    },
  )

async function run(host: Host, name: Client['name'], globalFlags: FlagLists, commands: CommandTable): Promise<unknown> {
  try {
    const { flags, args } = parseArguments(host.args, globalFlags, { interspersed: false })
    if (flags.bool('version')) {
      const own = binaryVersion(host, name)
      return host.stdio.stdout(
        name === 'docker' ? `Docker version ${own}, build simulated\n` : `nerdctl version ${own}\n`,
      )
    }
    const client = connect(host, name, flags.string('host') || flags.string('address'), flags.string('namespace'))
    return await dispatch(client, name, { commands }, args)
  } catch (error) {
    if (!(error instanceof ClientError)) throw error
    report({ host, name }, error)
    return error.exitCode
  }
}

function connect(host: Host, name: Client['name'], address: string, namespace: string): Client {
  const { env } = host
  const endpoint =
    address ||
    (name === 'docker'
      ? env['DOCKER_HOST'] || 'unix:///var/run/docker.sock'
      : env['CONTAINERD_ADDRESS'] || '/run/containerd/containerd.sock')
  if (/^(?!unix:)\w+:\/\//.test(endpoint)) throw new ClientError(notSupported(endpoint, 'only unix sockets are'))
  const dialError = (reason: string): ClientError => {
    if (name === 'nerdctl') return new ClientError(`cannot access containerd socket "${endpoint}": ${reason}`)
    return new ClientError(
      reason === 'permission denied'
        ? `permission denied while trying to connect to the Docker daemon socket at ${endpoint}: dial unix ${endpoint.replace('unix://', '')}: connect: permission denied`
        : `Cannot connect to the Docker daemon at ${endpoint}. Is the docker daemon running?`,
    )
  }
  return { host, name, endpoint, dialError, namespace: namespace || env['CONTAINERD_NAMESPACE'] || 'default' }
}

async function dispatch(client: Client, path: string, entry: Entry, words: readonly string[]): Promise<unknown> {
  const { stdout } = client.host.stdio
  if ('commands' in entry) {
    const [name = 'help', ...rest] = words
    const next = findCommand(entry.commands, name)
    if (next) return dispatch(client, `${path} ${name}`, next, rest)
    const names = commandNames(entry.commands)
    if (/^(help|-h|--help)$/.test(name)) return stdout(`Usage:  ${path} COMMAND\n\nSupported commands: ${names}\n`)
    throw new ClientError(notSupported(`'${path} ${name}'`, `Supported commands: ${names}.`))
  }
  // nerdctl accepts its namespace after the command too.
  const own = client.name === 'nerdctl' ? `${/(^| )n\|/.test(entry.flags ?? '') ? '' : 'n|'}namespace` : ''
  const line = parseArguments(
    words,
    { ...entry, flags: `${flagsOf(entry, client.name)} ${own}` },
    { interspersed: !entry.takesCommand },
  )
  const usage = `Usage:  ${path} [OPTIONS] ${entry.usage ?? ''}`.trimEnd()
  if (line.flags.bool('help'))
    return stdout(`${usage}\n\nOptions:\n${flagHelp({ flags: flagsOf(entry, client.name) })}`)
  const [min, max = Number.POSITIVE_INFINITY] = entry.arity ?? [0, 0]
  if (line.args.length < min || line.args.length > max) {
    const count = line.args.length < min ? min : max
    const bound = min === max ? 'exactly' : line.args.length < min ? 'at least' : 'at most'
    const problem = max === 0 ? 'accepts no arguments' : `requires ${bound} ${count} argument${count > 1 ? 's' : ''}`
    throw new ClientError(`"${path}" ${problem}.\nSee '${path} --help'.\n\n${usage}`)
  }
  return entry.run({ ...client, namespace: line.flags.string('namespace') || client.namespace }, line)
}
