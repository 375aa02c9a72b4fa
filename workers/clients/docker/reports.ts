// ps, stats, port and inspect.

import { notSupported } from '../../apimachinery/not-supported.ts'
import { goRegExp } from '../../lib/go-regexp.ts'
import { layersOf, mediaTypesOf } from '../../oci/image-format.ts'
import type { ContainerInfo, StoredImage } from '../../protocols/containerd.ts'
import { hasBridge } from '../../protocols/containerd.ts'
import { ClientError, DaemonError, forEach, listContainers } from '../../runtime-client/connection.ts'
import { renderTemplate } from '../../runtime-client/go-format.ts'
import { binarySize, humanDuration } from '../../runtime-client/units.ts'
import {
  type Client,
  type Command,
  type Commands,
  containerName,
  familiarName,
  filterBy,
  findContainer,
  print,
  printedId,
  printedName,
  printRows,
  report,
  shortId,
  tryFindImage,
} from './client.ts'

const stateOf = ({ status }: ContainerInfo): string => (status === 'stopped' ? 'exited' : status)
const dateOf = (unixMs: number): string => (unixMs === 0 ? '0001-01-01T00:00:00Z' : new Date(unixMs).toISOString())

function statusText({ host, name }: Client, { status, startedAtMs, finishedAtMs, exitCode }: ContainerInfo): string {
  const since = (unixMs: number) => humanDuration(host.clock.unixMs() - (unixMs || startedAtMs))
  if (status === 'created') return 'Created'
  if (status === 'stopped' || status === 'restarting')
    return `${status === 'stopped' ? 'Exited' : 'Restarting'} (${exitCode}) ${since(finishedAtMs)} ago`
  if (name === 'nerdctl') return status === 'paused' ? 'Paused' : 'Up'
  return `Up ${since(startedAtMs)}${status === 'paused' ? ' (Paused)' : ''}`
}

function portsText({ name }: Client, { ports, exposedPorts, pids, network }: ContainerInfo): string {
  const published = ports.map((one) => `${one.hostIp}:${one.hostPort}->${one.containerPort}/${one.protocol}`)
  const others = name === 'docker' && hasBridge(network) && pids.length > 0 ? exposedPorts : []
  return [...others.filter((port) => !published.some((one) => one.endsWith(`>${port}`))), ...published].join(', ')
}

const ps: Command = {
  flags: 'a|all:bool f|filter:array format n|last:int l|latest:bool no-trunc:bool q|quiet:bool',
  unsupported: 's|size:bool',
  async run(client, { flags }) {
    const count = flags.bool('latest') ? 1 : flags.int('last')
    const showsAll = flags.bool('all') || count > 0 || flags.all('filter').some((one) => /^(status|exited)=/.test(one))
    const containers = filterBy(flags, await listContainers(client), {
      ancestor: ({ image }, name) => `${familiarName(image)}:`.startsWith(`${familiarName(name)}:`),
      exited: ({ status, exitCode }, code) => status === 'stopped' && `${exitCode}` === code,
      id: ({ id }, prefix) => id.startsWith(prefix),
      label: ({ config }, label) =>
        Object.entries(config.labels).some((pair) => label === pair[0] || label === pair.join('=')),
      name: (one, pattern) => ['', '/'].some((slash) => goRegExp(pattern)?.test(slash + containerName(client, one))),
      status: (one, status) => stateOf(one) === status,
    })
      .filter(({ status }) => showsAll || (status !== 'stopped' && status !== 'created'))
      .sort((a, b) => b.createdAtMs - a.createdAtMs)
      .slice(0, count > 0 ? count : undefined)
    const isWhole = flags.bool('no-trunc')
    const rows = containers.map((one) => {
      const command = one.argv.join(' ')
      const image = client.name !== 'nerdctl' ? one.config.image : one.image
      const shown = command.length > 20 && !isWhole ? `${command.slice(0, 19)}…` : command
      return {
        ID: isWhole ? one.id : shortId(one.id),
        Image: image.startsWith('sha256:') && !isWhole ? shortId(image) : image,
        Command: client.name === 'podman' ? shown : JSON.stringify(shown),
        RunningFor: `${humanDuration(client.host.clock.unixMs() - one.createdAtMs)} ago`,
        State: stateOf(one),
        Status: statusText(client, one),
        Ports: portsText(client, one),
        Names: containerName(client, one),
      }
    })
    const headers = {
      ID: 'CONTAINER ID',
      Image: 'IMAGE',
      Command: 'COMMAND',
      RunningFor: 'CREATED',
      State: 'STATE',
      Status: 'STATUS',
      Ports: 'PORTS',
      Names: 'NAMES',
    }
    printRows(client, flags, headers, 'ID Image Command RunningFor Status Ports Names', rows)
  },
}

const sampleMs = 1000

/** Unlike Docker: network and block I/O are not counted, so they have no columns. */
const stats: Command = {
  usage: '[CONTAINER...]',
  argCount: [0],
  flags: 'a|all:bool format no-stream:bool no-trunc:bool',
  async run(client, { args, flags }) {
    const { clock, machine } = client.host
    const ids: string[] = []
    for (const name of args) ids.push((await findContainer(client, name)).id)
    const headers = {
      ID: 'CONTAINER ID',
      Name: 'NAME',
      CPUPerc: 'CPU %',
      MemUsage: 'MEM USAGE / LIMIT',
      MemPerc: 'MEM %',
      PIDs: 'PIDS',
    }
    let before = await listContainers(client)
    do {
      await clock.sleep(sampleMs)
      const now = await listContainers(client)
      const rows = now
        .filter(({ id, pids }) => (ids.length > 0 ? ids.includes(id) : flags.bool('all') || pids.length > 0))
        .map((one) => {
          const usedMs = Math.max(0, one.cpuUsedMs - (before.find(({ id }) => id === one.id)?.cpuUsedMs ?? 0))
          const limit = one.config.memoryLimitBytes || machine.memoryBytes
          return {
            ID: flags.bool('no-trunc') ? one.id : shortId(one.id),
            Name: containerName(client, one),
            CPUPerc: `${((usedMs / sampleMs) * 100).toFixed(2)}%`,
            MemUsage: `${binarySize(one.memoryBytes)} / ${binarySize(limit)}`,
            MemPerc: `${((one.memoryBytes / limit) * 100).toFixed(2)}%`,
            PIDs: `${one.pids.length}`,
          }
        })
      printRows(client, flags, headers, Object.keys(headers).join(' '), rows)
      before = now
    } while (!flags.bool('no-stream'))
  },
}

const port: Command = {
  usage: 'CONTAINER [PRIVATE_PORT[/PROTO]]',
  argCount: [1, 2],
  async run(client, { args: [name = '', wanted] }) {
    const ports = (await findContainer(client, name)).ports.map((one) => [
      `${one.containerPort}/${one.protocol}`,
      `${one.hostIp}:${one.hostPort}`,
    ])
    if (wanted === undefined) return print(client, ...ports.map((pair) => pair.join(' -> ')))
    const found = ports.filter(([own]) => own === wanted || own === `${wanted}/tcp`)
    if (found.length === 0) throw new ClientError(`no public port '${wanted}' published for ${name}`)
    return print(client, ...found.map(([, address = '']) => address))
  },
}

function containerJson(client: Client, container: ContainerInfo): object {
  const { id, argv, config, status, pids, ip, network } = container
  const ports: Record<string, { HostIp: string; HostPort: string }[] | null> = {}
  for (const name of container.exposedPorts) ports[name] = null
  for (const { containerPort, protocol, hostIp, hostPort } of container.ports)
    (ports[`${containerPort}/${protocol}`] ??= []).push({ HostIp: hostIp, HostPort: `${hostPort}` })
  const address = { Gateway: ip.replace(/\d+$/, '1'), IPAddress: ip }
  return {
    Id: id,
    Created: dateOf(container.createdAtMs),
    Path: argv[0],
    Args: argv.slice(1),
    State: {
      Status: stateOf(container),
      Running: pids.length > 0,
      Paused: status === 'paused',
      Restarting: status === 'restarting',
      OOMKilled: container.oomKilled,
      Pid: pids[0] ?? 0,
      ExitCode: container.exitCode,
      StartedAt: dateOf(container.startedAtMs),
      FinishedAt: dateOf(container.finishedAtMs),
    },
    Image: container.imageId,
    Name: `${client.name === 'docker' ? '/' : ''}${containerName(client, container)}`,
    RestartCount: container.restartCount,
    Platform: 'linux',
    ...(client.name === 'podman' && { ImageName: config.image }),
    HostConfig: {
      NetworkMode: network,
      RestartPolicy: { Name: container.restart },
      Privileged: config.privileged === true,
      ReadonlyRootfs: config.readonlyRootfs === true,
      Runtime: 'runc',
      Memory: config.memoryLimitBytes,
      NanoCpus: config.cpuLimitMillis * 1e6,
    },
    Mounts: config.mounts.map((one) => ({
      Type: 'bind',
      Source: one.hostPath,
      Destination: one.containerPath,
      RW: !one.readonly,
    })),
    Config: {
      Hostname: container.hostname,
      Tty: config.tty,
      Env: container.env,
      Cmd: config.args,
      Image: config.image,
      WorkingDir: config.workingDir,
      Labels: config.labels,
    },
    NetworkSettings: {
      Ports: ports,
      ...address,
      Networks: network.startsWith('container:') ? {} : { [network]: address },
    },
  }
}

function imageJson(client: Client, image: StoredImage): object {
  const { id, repoTags, repoDigests, config, sizeBytes, history = [] } = image
  return {
    Id: printedId(client, id),
    RepoTags: repoTags.map((name) => printedName(client, name)),
    RepoDigests: repoDigests.map((name) => printedName(client, name)),
    Created: history.at(-1)?.created,
    Author: history.findLast(({ author }) => author)?.author ?? '',
    Config: { User: '', Entrypoint: null, Cmd: null, WorkingDir: '', Labels: null, ...config },
    Architecture: 'amd64',
    Os: 'linux',
    Size: sizeBytes,
    ...(client.name === 'podman' && { ManifestType: mediaTypesOf(image).manifest }),
    RootFS: { Type: 'layers', Layers: layersOf(image).map(({ digest }) => digest) },
  }
}

export function inspect(only?: 'container' | 'image'): Command {
  return {
    usage: 'NAME|ID [NAME|ID...]',
    argCount: [1],
    flags: `f|format ${only ? '' : 'type'}`,
    async run(client, { args, flags }) {
      const type = only ?? flags.string('type')
      if (!['', 'container', 'image'].includes(type))
        throw new ClientError(notSupported(`--type ${type}`, 'Supported: container, image.'))
      const found: object[] = []
      const errors: ClientError[] = []
      const find = async (name: string): Promise<void> => {
        const container =
          type === 'image'
            ? undefined
            : await findContainer(client, name).catch((error: unknown) => {
                if (!(error instanceof DaemonError)) throw error
              })
        const image = container || type === 'container' ? undefined : await tryFindImage(client, name)
        if (!container && !image)
          throw new ClientError(`${client.name === 'podman' ? 'no' : 'Error: No'} such ${type || 'object'}: ${name}`)
        found.push(container ? containerJson(client, container) : imageJson(client, image as StoredImage))
      }
      const code = await forEach(args, find, (error) => errors.push(error))
      const format = flags.string('format')
      if (format === '' || format === 'json') print(client, JSON.stringify(found, null, format === '' ? 4 : 0))
      // Go's struct field is ID, and its JSON name is Id.
      else print(client, ...found.map((one) => renderTemplate(format.replace(/\.ID\b/g, '.Id'), one)))
      for (const error of errors) report(client, error)
      return code
    },
  }
}

export const reportCommands: Commands = { ps, stats, port }
