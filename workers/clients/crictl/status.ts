// crictl info, imagefsinfo, stats and config.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { printYaml } from '../../apimachinery/yaml-printer.ts'
import type { ParsedLine } from '../../lib/flags/pflag.ts'
import { attempt, ErrnoError } from '../../os/fs/errno.ts'
import type { ContainerStats } from '../../protocols/cri.ts'
import { ClientError } from '../../runtime-client/connection.ts'
import { decimalSize } from '../../runtime-client/units.ts'
import { printListing } from './lists.ts'
import { readConfig } from './options.ts'
import { ask, containersOf, imagesOf, type Runtime } from './runtime.ts'

export async function runtimeInfo(runtime: Runtime): Promise<unknown> {
  const status = await ask<'Status'>(runtime, { type: 'Status' })
  const { runtimeReady, networkReady, cgroupDriver, sandboxImage, runtimeHandlers = [] } = status
  const problem = networkReady
    ? { message: '', reason: '' }
    : { message: 'Network plugin returns error: cni plugin not initialized', reason: 'NetworkPluginNotReady' }
  const options = { SystemdCgroup: cgroupDriver === 'systemd' }
  return {
    config: {
      containerd: {
        defaultRuntimeName: 'runc',
        runtimes: Object.fromEntries(runtimeHandlers.map((name) => [name, { options }])),
      },
      sandboxImage,
    },
    runtimeHandlers: runtimeHandlers.map((name) => ({ name })),
    status: {
      conditions: [
        { message: '', reason: '', status: runtimeReady, type: 'RuntimeReady' },
        { ...problem, status: networkReady, type: 'NetworkReady' },
      ],
    },
  }
}

/** Unlike the real runtimes, it adds up the sizes that `crictl images` lists and counts no inodes. */
export async function imageFilesystems(runtime: Runtime): Promise<unknown> {
  const { runtimeName } = await ask<'Version'>(runtime, { type: 'Version' })
  const usedBytes = (await imagesOf(runtime)).reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)
  const usage = {
    fsId: {
      mountpoint:
        runtimeName === 'docker' ? '/var/lib/docker' : '/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs',
    },
    timestamp: `${Math.floor(runtime.host.clock.unixMs())}000000`,
    usedBytes: { value: `${usedBytes}` },
  }
  return { status: { containerFilesystems: [], imageFilesystems: [usage] } }
}

export async function stats(runtime: Runtime, { flags, args }: ParsedLine): Promise<number> {
  const sample = async (): Promise<readonly ContainerStats[]> =>
    (await ask<'ListContainerStats'>(runtime, { type: 'ListContainerStats' })).stats
  const seconds = Math.max(1, flags.int('seconds'))
  let before = await sample()
  do {
    await runtime.host.clock.sleep(seconds * 1000)
    const [now, containers] = [await sample(), await containersOf(runtime)]
    const rows = now.flatMap(({ containerId: id, usageCoreNanoSeconds, workingSetBytes, writableLayer }) => {
      const container = containers.find((one) => one.id === id && one.sandboxId.startsWith(flags.string('pod')))
      if (!container || !id.startsWith(args[0] ?? flags.string('id'))) return []
      const usedNs = usageCoreNanoSeconds - (before.find((one) => one.containerId === id)?.usageCoreNanoSeconds ?? 0)
      const { metadata } = container.config
      const usage = [
        (usedNs / seconds / 1e7).toFixed(2),
        decimalSize(workingSetBytes, 4),
        decimalSize(writableLayer.usedBytes, 4),
      ]
      const value = {
        attributes: { id, metadata },
        cpu: { usageCoreNanoSeconds: { value: `${usageCoreNanoSeconds}` } },
        memory: { workingSetBytes: { value: `${workingSetBytes}` } },
      }
      return [{ id, value, cells: [id.slice(0, 13), metadata.name, ...usage, `${writableLayer.inodesUsed}`] }]
    })
    printListing(runtime, flags, {
      key: 'stats',
      header: ['CONTAINER', 'NAME', 'CPU %', 'MEM', 'DISK', 'INODES'],
      rows,
    })
    before = now
  } while (flags.bool('watch'))
  return 0
}

const settings = ['runtime-endpoint', 'image-endpoint', 'timeout']

export async function configure({ host, configPath }: Runtime, { flags, args }: ParsedLine): Promise<number> {
  const config = { ...readConfig(host, host.fs.access(configPath) ? configPath : undefined) }
  const check = (key: string): string => {
    if (!settings.includes(key))
      throw new ClientError(notSupported(`option "${key}"`, `Supported: ${settings.join(', ')}.`))
    return key
  }
  if (flags.has('get') || flags.bool('list')) {
    host.stdio.stdout(flags.has('get') ? `${config[check(flags.string('get'))] ?? ''}\n` : printYaml(config))
    return 0
  }
  const assignments = [...flags.all('set'), ...(args.length > 0 ? [args.join('=')] : [])]
  if (assignments.length === 0) throw new ClientError('expected arguments: KEY VALUE, --set KEY=VALUE or --get KEY')
  for (const [key = '', ...value] of assignments.map((one) => one.split('='))) config[check(key)] = value.join('=')
  const error = attempt(() => host.fs.writeFile(configPath, printYaml(config)))
  if (error instanceof ErrnoError) throw new ClientError(`open ${configPath}: ${error.message.toLowerCase()}`)
  return 0
}
