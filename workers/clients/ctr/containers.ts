// ctr containers, ctr tasks and ctr run. A container is a record; a task is its running process.
import { notSupported } from '../../apimachinery/not-supported.ts'
import type { ParsedLine } from '../../lib/flags/pflag.ts'
import type { ContainerInfo } from '../../protocols/containerd.ts'
import type { Mount } from '../../protocols/cri.ts'
import { ClientError, type Connection, call, forEach, listContainers } from '../../runtime-client/connection.ts'
import { emptyConfig, envList, parsePairs, parseUser, privilegedConfig } from '../../runtime-client/container-config.ts'
import { proxySignals, stream } from '../../runtime-client/streams.ts'
import { parseSignal } from '../../simulation/signals.ts'
import { type Command, type Commands, log, matchesFilters, print, printTable, required } from './command.ts'
import { findImage } from './images.ts'

const runtimeName = 'io.containerd.runc.v2'
const createFlags =
  'cwd env:array label:array mount:array net-host:bool privileged:bool read-only:bool t|tty:bool u|user hostname memory-limit:int cpus:float'
const createUnsupported = `runtime=${runtimeName} snapshotter=overlayfs cni:bool with-ns rootfs:bool c|config env-file gpus device`

async function findContainer(connection: Connection, given: string | undefined): Promise<ContainerInfo> {
  const id = required(given, 'container id must be provided')
  const found = (await listContainers(connection)).find((one) => one.id === id)
  if (!found) throw new ClientError(`container "${id}" in namespace "${connection.namespace}": not found`)
  return found
}

async function findTask(connection: Connection, id: string | undefined): Promise<ContainerInfo> {
  const container = await findContainer(connection, id)
  if (!container.hasTask) throw new ClientError(`no running task found: task ${id} not found: not found`)
  return container
}

/** `type=bind,src=/tmp,dst=/host,options=rbind:ro`. */
function parseMount(text: string): Mount {
  const { type, src, source = src, dst, destination = dst, options = '' } = parsePairs(text.split(','))
  if (type !== 'bind' || !source || !destination)
    throw new ClientError(notSupported(`mount "${text}"`, 'Use type=bind,src=PATH,dst=PATH.'))
  return { hostPath: source, containerPath: destination, readonly: options.split(':').includes('ro') }
}

async function create(
  connection: Connection,
  { args: [image, given, ...command], flags }: ParsedLine,
): Promise<string> {
  const name = required(image, 'image ref must be provided')
  const id = required(given, 'container id must be provided')
  await findImage(connection, name)
  if (!/^[A-Za-z0-9]+([._-][A-Za-z0-9]+)*$/.test(id) || id.length > 76)
    throw new ClientError(
      `container.ID: identifier "${id}" must match ^[A-Za-z0-9]+(?:[._-](?:[A-Za-z0-9]+))*$: invalid argument`,
    )
  const config = {
    ...emptyConfig(id, name),
    command,
    workingDir: flags.string('cwd'),
    envs: envList(parsePairs(flags.all('env'))),
    labels: parsePairs(flags.all('label')),
    mounts: flags.all('mount').map(parseMount),
    memoryLimitBytes: flags.int('memory-limit'),
    cpuLimitMillis: Math.round(flags.float('cpus') * 1000),
    readonlyRootfs: flags.bool('read-only'),
    stdin: true,
    tty: flags.bool('tty'),
    ...parseUser(flags.string('user')),
    ...(flags.bool('privileged') && privilegedConfig),
  }
  const network = flags.bool('net-host') ? 'host' : 'none'
  const hostname = flags.string('hostname') || connection.host.hostname
  const spec = {
    id,
    name: id,
    config,
    hostname,
    network,
    ports: [],
    restart: 'no',
    maxRestarts: 0,
    autoRemove: false,
  } as const
  await call(connection, { type: 'Containers.Create', spec })
  return id
}

/** Attached, it deletes the task after its exit and returns the exit code. */
async function start(connection: Connection, id: string, isDetached: boolean): Promise<number> {
  const { hasTask, config } = await findContainer(connection, id)
  if (hasTask) throw new ClientError(`task ${id}: already exists`)
  try {
    if (isDetached) return await call(connection, { type: 'Tasks.Start', id }).then(() => 0)
    proxySignals(connection, id)
    const request = { type: 'Tasks.Start', id, attach: { stdin: true }, namespace: connection.namespace } as const
    const code = await stream(connection, request, { stdin: true, tty: config.tty })
    // Another client may have deleted it.
    await call(connection, { type: 'Tasks.Delete', id }).catch(() => {})
    return code
  } catch (error) {
    throw error instanceof ClientError
      ? new ClientError(error.message.replace('failed to create containerd task: ', ''))
      : error
  }
}

/** Logs each failure, and fails with the first. */
async function deleteEach(
  connection: Connection,
  ids: readonly string[],
  what: (id: string) => string,
  act: (id: string) => Promise<unknown>,
): Promise<void> {
  const errors: ClientError[] = []
  await forEach(ids, act, (error, id) => {
    log(connection, 'error', what(id), error.message)
    errors.push(error)
  })
  if (errors[0]) throw errors[0]
}

export const runCommand: Command = {
  usage: 'Image ID [COMMAND] [ARG...]',
  takesCommand: true,
  flags: `d|detach:bool rm:bool ${createFlags}`,
  unsupported: `null-io:bool log-uri pid-file ${createUnsupported}`,
  async run(connection, line) {
    const [isDetached, removes] = [line.flags.bool('detach'), line.flags.bool('rm')]
    if (isDetached && removes) throw new ClientError('flags --detach and --rm cannot be specified together')
    const id = await create(connection, line)
    try {
      return await start(connection, id, isDetached)
    } finally {
      if (removes) await call(connection, { type: 'Containers.Delete', id })
    }
  },
}

export const containerCommands: Commands = {
  create: {
    usage: 'Image CONTAINER [COMMAND] [ARG...]',
    takesCommand: true,
    flags: createFlags,
    unsupported: createUnsupported,
    run: async (connection, line) => void (await create(connection, line)),
  },
  'delete del remove rm': {
    usage: 'CONTAINER [CONTAINER, ...]',
    run(connection, { args }) {
      required(args[0], 'must specify at least one container to delete: invalid argument')
      return deleteEach(
        connection,
        args,
        (id) => `failed to delete container "${id}"`,
        (id) => call(connection, { type: 'Containers.Delete', id }),
      )
    },
  },
  info: {
    usage: 'CONTAINER',
    async run(connection, { args }) {
      const { id, config, image, createdAtMs, argv, env, hostname } = await findContainer(connection, args[0])
      const process = { terminal: config.tty, args: argv, env, cwd: config.workingDir || '/' }
      const mounts = config.mounts.map((one) => ({
        destination: one.containerPath,
        type: 'bind',
        source: one.hostPath,
      }))
      const info = {
        ID: id,
        Labels: config.labels,
        Image: image,
        Runtime: { Name: runtimeName },
        SnapshotKey: id,
        Snapshotter: 'overlayfs',
        CreatedAt: new Date(createdAtMs).toISOString(),
        Spec: { ociVersion: '1.2.1', process, root: { path: 'rootfs' }, hostname, mounts },
      }
      print(connection, JSON.stringify(info, null, 4))
    },
  },
  'list ls': {
    usage: '[<filter>, ...]',
    flags: 'q|quiet:bool',
    async run(connection, line) {
      const rows = (await listContainers(connection))
        .filter(({ id, image }) => matchesFilters(line.args, { id, image }))
        .toSorted((a, b) => (a.id < b.id ? -1 : 1))
        .map(({ id, image }) => [id, image, runtimeName, ''])
      printTable(connection, line, 'CONTAINER IMAGE RUNTIME', rows, 4)
    },
  },
}

function freezer(type: 'Tasks.Pause' | 'Tasks.Resume'): Command {
  return {
    usage: 'CONTAINER',
    run: async (connection, { args }) =>
      void (await call(connection, { type, id: (await findTask(connection, args[0])).id })),
  }
}

export const taskCommands: Commands = {
  attach: {
    usage: 'CONTAINER',
    async run(connection, { args }) {
      const { id, config } = await findTask(connection, args[0])
      proxySignals(connection, id)
      const options = { stdin: true, tty: config.tty }
      return stream(
        connection,
        { type: 'Attach', containerId: id, ...options, namespace: connection.namespace },
        options,
      )
    },
  },
  'delete del remove rm': {
    usage: 'CONTAINER [CONTAINER, ...]',
    flags: 'f|force:bool',
    run(connection, { args, flags }) {
      required(args[0], 'container id must be provided')
      return deleteEach(
        connection,
        args,
        (id) => `failed to load task from ${id}`,
        async (id) => {
          if ((await findTask(connection, id)).pids.length > 0 && flags.bool('force'))
            await call(connection, { type: 'Tasks.Kill', id, signal: 'KILL' })
          const { exitCode } = await findContainer(connection, id)
          await call(connection, { type: 'Tasks.Delete', id })
          if (exitCode !== 0) log(connection, 'warning', `task ${id} exit with non-zero exit code ${exitCode}`)
        },
      )
    },
  },
  exec: {
    usage: 'CONTAINER CMD [ARG...]',
    takesCommand: true,
    flags: 'cwd t|tty:bool exec-id user',
    unsupported: 'd|detach:bool fifo-dir log-uri',
    async run(connection, { args: [id, ...command], flags }) {
      required(flags.string('exec-id'), 'Required flag "exec-id" not set')
      const { id: containerId } = await findTask(connection, id)
      required(command[0], 'args must not be empty')
      const options = { stdin: true, tty: flags.bool('tty') }
      const overrides = { env: {}, workingDir: flags.string('cwd'), user: flags.string('user') }
      return stream(
        connection,
        { type: 'Exec', containerId, command, overrides, ...options, namespace: connection.namespace },
        options,
      )
    },
  },
  kill: {
    usage: 'CONTAINER',
    flags: 's|signal=SIGTERM',
    unsupported: 'a|all:bool exec-id',
    async run(connection, { args, flags }) {
      const signal = required(parseSignal(flags.string('signal')), `invalid signal: ${flags.string('signal')}`)
      await call(connection, { type: 'Tasks.Kill', id: (await findTask(connection, args[0])).id, signal })
    },
  },
  'list ls': {
    flags: 'q|quiet:bool',
    async run(connection, line) {
      const tasks = (await listContainers(connection)).filter(({ hasTask }) => hasTask)
      printTable(
        connection,
        line,
        'TASK PID STATUS',
        tasks.map(({ id, pid, status }) => [id, `${pid}`, status.toUpperCase()]),
        4,
      )
    },
  },
  pause: freezer('Tasks.Pause'),
  ps: {
    usage: 'CONTAINER',
    async run(connection, { args }) {
      const { pids } = await findTask(connection, args[0])
      const width = `${Math.max(100, ...pids)}`.length + 4
      print(connection, `${'PID'.padEnd(width)}INFO`, ...pids.map((pid) => `${`${pid}`.padEnd(width)}-`))
    },
  },
  resume: freezer('Tasks.Resume'),
  start: {
    usage: 'CONTAINER',
    flags: 'd|detach:bool',
    unsupported: 'null-io:bool log-uri pid-file',
    run: (connection, { args, flags }) => start(connection, args[0] ?? '', flags.bool('detach')),
  },
}
