// podman: Docker's commands with Podman's names, messages and registry settings.
// Unlike Podman: it has no engine of its own. It calls containerd, which keeps each user's images and containers in a namespace.
import { notSupported } from '../../apimachinery/not-supported.ts'
import type { Command as CobraCommand } from '../../lib/cobra/command.ts'
import { execute } from '../../lib/cobra/execute.ts'
import type { FlagSpec } from '../../lib/cobra/flag-spec.ts'
import { flagTable } from '../../lib/flags/flag-table.ts'
import type { FlagTable, ParsedLine } from '../../lib/flags/pflag.ts'
import { binaryVersion } from '../../os/packages/binary-version.ts'
import { ClientError } from '../../runtime-client/connection.ts'
import type { Program } from '../../simulation/host.ts'
import { type Client, type Command, flagsOf, print, report, tryFindImage } from './client.ts'
import { type CommandTable, type Entry, imageGroup, sharedCommands } from './commands.ts'
import { build, imageTree } from './layers.ts'

type Context = { readonly client: Client; readonly line: ParsedLine }

const engineFailureCode = 125

const exists: Command = {
  usage: 'IMAGE',
  arity: [1, 1],
  run: async (client, { args: [name = ''] }) => ((await tryFindImage(client, name)) ? 0 : 1),
}

const version: Command = {
  run: async (client) =>
    print(
      client,
      'Client:       Podman Engine',
      `Version:      ${binaryVersion(client.host, 'podman')}`,
      'OS/Arch:      linux/amd64',
    ),
}

/** The context defaults to the working directory. */
const podmanBuild: Command = { ...build, arity: [0, 1] }

const commands: CommandTable = {
  ...sharedCommands,
  build: podmanBuild,
  image: { commands: { ...imageGroup, build: podmanBuild, exists, tree: imageTree } },
  version,
}

function flagSpecs(table: FlagTable): FlagSpec[] {
  return Object.entries(table).map(
    ([name, spec]) => ({ ...spec, name, usage: spec.unsupported ? '(not supported)' : '' }) as FlagSpec,
  )
}

function toCobra(names: string, entry: Entry): CobraCommand<Context> {
  const [name = '', ...aliases] = names.split(' ')
  if ('commands' in entry) {
    const supported = Object.keys(entry.commands).map((key) => key.split(' ')[0])
    return {
      use: name,
      aliases,
      short: '',
      interspersed: false,
      commands: Object.entries(entry.commands).map(([key, inner]) => toCobra(key, inner)),
      async run({ line }) {
        const list = `Supported commands: ${supported.join(', ')}.`
        throw new ClientError(
          line.args[0] ? `${notSupported(`'podman ${name} ${line.args[0]}'`)}. ${list}` : `missing command. ${list}`,
        )
      },
    }
  }
  const [min, max = Number.POSITIVE_INFINITY] = entry.arity ?? [0, 0]
  return {
    use: `${name} ${entry.usage ?? ''}`.trim(),
    aliases,
    short: '',
    // With --all, no name is needed.
    argCount: [entry.ownFlags?.podman?.includes('all:') ? 0 : min, max],
    interspersed: !entry.takesCommand,
    flags: flagSpecs({
      ...flagTable(flagsOf(entry, 'podman')),
      ...flagTable(entry.unsupported ?? '', { unsupported: true }),
    }),
    run: async ({ client, line }) => Number((await entry.run(client, line)) ?? 0) || 0,
  }
}

const { run: _, ...root } = toCobra('podman', { commands })

export const podman: Program = async (host) => {
  const { uid } = host.fs.credentials
  if (host.args[0] === '--version' || host.args[0] === '-v')
    return host.stdio.stdout(`podman version ${binaryVersion(host, 'podman')}\n`)
  const client: Client = {
    host,
    name: 'podman',
    endpoint: '/run/containerd/containerd.sock',
    namespace: uid === 0 ? 'podman' : `podman-${uid}`,
    isRootless: true,
    dialError: () => new ClientError(notSupported('podman without containerd', 'run systemctl start containerd')),
  }
  try {
    return await execute(root, host.args, {
      out: (text) => host.stdio.stdout(text),
      err: (text) => host.stdio.error(text),
      context: ({ flags }) => ({ client, line: flags.line }),
      onUsageError(problem, usage) {
        const unknown = usage === undefined && /"(.*?)"/.exec(problem)?.[1]
        throw new ClientError(
          unknown
            ? notSupported(`'podman ${unknown}'`, "See 'podman --help'.")
            : `${problem}\nSee 'podman ${host.args[0]} --help'`,
        )
      },
    })
  } catch (error) {
    if (!(error instanceof ClientError)) throw error
    report(client, error)
    return error.exitCode === 1 ? engineFailureCode : error.exitCode
  }
}
