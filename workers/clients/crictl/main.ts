// crictl: a client of a machine's container runtime. It works without the API server. Like kubernetes-sigs/cri-tools.
import { printYaml } from '../../apimachinery/yaml-printer.ts'
import type { ParsedLine } from '../../lib/flags/pflag.ts'
import type { Host, Program } from '../../simulation/host.ts'
import { inspectContainer, inspectImage, inspectSandbox } from './inspect.ts'
import {
  forEachTarget,
  pullImage,
  removeContainers,
  removeImages,
  removeSandboxes,
  stopContainers,
  stopSandboxes,
} from './lifecycle.ts'
import { listContainers, listImages, listPods } from './lists.ts'
import { type FlagLists, flagHelp, globalFlags, parseArguments, runtimeOf } from './options.ts'
import { ask, CrictlError, type Runtime } from './runtime.ts'
import { exec, logs } from './streams.ts'

type Command = FlagLists & {
  readonly usesImageService?: true
  readonly run: (runtime: Runtime, line: ParsedLine) => Promise<number>
}

const filters = 'id label:list l|latest:bool n|last:int name namespace no-trunc:bool q|quiet:bool s|state'
const formats = 'o|output=table v|verbose:bool'
const images: Command = {
  run: listImages,
  usesImageService: true,
  flags: 'no-trunc:bool q|quiet:bool',
  unsupported: `${formats} digests:bool f|filter pinned:bool`,
}

export const commands: Readonly<Record<string, Command>> = {
  exec: {
    run: exec,
    flags: 'i|interactive:bool t|tty:bool',
    unsupported: 's|sync:bool timeout name label p|pod l|latest:bool',
  },
  image: images,
  images,
  img: images,
  inspect: inspector(inspectContainer),
  inspecti: { ...inspector(inspectImage), usesImageService: true },
  inspectp: inspector(inspectSandbox),
  logs: {
    run: logs,
    flags: 'f|follow:bool p|previous:bool since tail:int=-1 t|timestamps:bool',
    unsupported: 'limit-bytes r|reopen:bool s|stream',
  },
  pods: { run: listPods, flags: filters, unsupported: formats },
  ps: {
    run: listContainers,
    flags: `a|all:bool p|pod ${filters}`,
    unsupported: `${formats} image r|resolve-image-path:bool`,
  },
  pull: {
    run: pullImage,
    usesImageService: true,
    unsupported: 'a|annotation auth creds pod-config pull-timeout u|username',
  },
  rm: { run: removeContainers, flags: 'a|all:bool f|force:bool', unsupported: 'k|keep-logs:bool' },
  rmi: { run: removeImages, usesImageService: true, flags: 'a|all:bool q|prune:bool' },
  rmp: { run: removeSandboxes, flags: 'a|all:bool f|force:bool' },
  stop: { run: stopContainers, flags: 'a|all:bool t|timeout:int' },
  stopp: { run: stopSandboxes },
  version: { run: version },
}

export const crictl: Program = async (host) => {
  try {
    return await run(host)
  } catch (error) {
    if (!(error instanceof CrictlError)) throw error
    host.stdio.stderr(`E: ${error.message}\n`)
    return 1
  }
}

async function run(host: Host): Promise<number> {
  const {
    flags,
    args: [name, ...words],
  } = parseArguments(host.args, globalFlags, false)
  const names = Object.keys(commands).join(', ')
  if (flags.bool('version')) return print(host, 'crictl version v1.36.0\n')
  if (name === undefined || name === 'help' || flags.bool('help'))
    return print(
      host,
      `USAGE:\n   crictl [global options] command [command options]\n\nCOMMANDS:\n   ${names}\n\nGLOBAL OPTIONS:\n${flagHelp(globalFlags)}`,
    )
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined
  if (!command) throw new CrictlError(`"${name}" is not supported. Supported commands: ${names}.`)
  const line = parseArguments(words, command, name !== 'exec')
  if (line.flags.bool('help'))
    return print(host, `USAGE:\n   crictl ${name} [command options]\n\nOPTIONS:\n${flagHelp(command)}`)
  return command.run(runtimeOf(host, flags, command.usesImageService === true), line)
}

function inspector(inspect: (runtime: Runtime, id: string) => Promise<unknown>): Command {
  return {
    flags: 'o|output=json',
    unsupported: 'q|quiet:bool template name label l|latest:bool',
    run: (runtime, line) => {
      const format = line.flags.string('output')
      if (format !== 'json' && format !== 'yaml')
        throw new CrictlError(`--output ${format} is not supported. Supported formats: json, yaml.`)
      return forEachTarget(runtime, line, async (id) => {
        const value = await inspect(runtime, id)
        return format === 'yaml' ? printYaml(value) : JSON.stringify(value, null, 2)
      })
    },
  }
}

async function version(runtime: Runtime): Promise<number> {
  const { runtimeName, runtimeVersion } = await ask<'Version'>(runtime, { type: 'Version' })
  return print(
    runtime.host,
    `Version:  0.1.0\nRuntimeName:  ${runtimeName}\nRuntimeVersion:  ${runtimeVersion}\nRuntimeApiVersion:  v1\n`,
  )
}

function print({ stdio }: Host, text: string): number {
  stdio.stdout(text)
  return 0
}
