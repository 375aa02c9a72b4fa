// crictl logs and exec.
import { type ParsedLine, parseDuration } from '../../lib/flags/pflag.ts'
import type { Cri } from '../../protocols/cri.ts'
import { CrictlError, containersOf, findContainer, type Runtime } from './runtime.ts'

export async function logs(runtime: Runtime, { args, flags }: ParsedLine): Promise<number> {
  const { network, stdio, clock } = runtime.host
  const containerId = await logSource(runtime, args[0] ?? '', flags.bool('previous'))
  const since = flags.string('since')
  const agoMs = parseDuration(since)
  if (since !== '' && agoMs === undefined && !/^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)$/.test(since))
    throw new CrictlError(`failed to parse value as time or duration: "${since}"`)
  const sinceMs = agoMs === undefined ? Date.parse(since) || 0 : clock.unixMs() - agoMs
  const ended = runtime.host.signal()
  network.open<Cri>(
    'cri',
    runtime.address,
    { type: 'ReadLogs', containerId, follow: flags.bool('follow'), tail: flags.int('tail'), sinceMs },
    {
      onEvent: (event) => {
        if (event.type !== 'log') return
        const time = flags.bool('timestamps') ? new Date(event.atMs).toISOString().replace('Z', '000000Z ') : ''
        stdio[event.stream](`${time}${event.text}\n`)
      },
      onEnd: () => ended.notify(),
    },
  )
  await ended.wait()
  return 0
}

async function logSource(runtime: Runtime, prefix: string, isPrevious: boolean): Promise<string> {
  const { id, sandboxId, config } = await findContainer(runtime, prefix)
  if (!isPrevious) return id
  const { name, attempt } = config.metadata
  const previous = (await containersOf(runtime)).find(
    (one) =>
      one.sandboxId === sandboxId && one.config.metadata.name === name && one.config.metadata.attempt === attempt - 1,
  )
  if (!previous) throw new CrictlError(`previous terminated container ${name} not found`)
  return previous.id
}

/** `exec -it ID COMMAND…`. */
export async function exec(runtime: Runtime, { args, flags }: ParsedLine): Promise<number> {
  const { host, address } = runtime
  const [id = '', ...command] = args
  if (id === '' || command.length === 0) throw new CrictlError('exec needs an ID and a command')
  const { id: containerId } = await findContainer(runtime, id)
  const [stdin, tty] = [flags.bool('interactive'), flags.bool('tty')]
  const ended = host.signal()
  let code = 0
  const { stdout, stderr } = host.stdio
  const stream = host.network.open<Cri>(
    'cri',
    address,
    { type: 'Exec', containerId, command, tty, stdin },
    {
      onResponse: (answer) => {
        if (answer.type !== 'error') return
        stderr(`E: execing command in container: ${answer.message}\n`)
        code = 1
        ended.notify()
      },
      onEvent: (event) => {
        if (event.type === 'output') (event.stream === 'stderr' ? stderr : stdout)(event.text)
        if (event.type === 'exit') code = event.code
      },
      onEnd: () => ended.notify(),
    },
  )
  if (stdin) host.stdio.onStdin((text) => stream.upload({ text: text ?? '' }))
  await ended.wait()
  return code
}
