// crictl logs, exec and attach.
import type { ParsedLine } from '../../lib/flags/pflag.ts'
import { ClientError } from '../../runtime-client/connection.ts'
import { sinceMs, stream } from '../../runtime-client/streams.ts'
import { containersOf, findContainer, type Runtime } from './runtime.ts'

export async function logs(runtime: Runtime, { args, flags }: ParsedLine): Promise<number> {
  const containerId = await logSource(runtime, args[0] ?? '', flags.bool('previous'))
  const options = {
    follow: flags.bool('follow'),
    tail: flags.int('tail'),
    sinceMs: sinceMs(runtime.host, flags.string('since')),
  }
  return stream(runtime, { type: 'ReadLogs', containerId, ...options }, { timestamps: flags.bool('timestamps') })
}

async function logSource(runtime: Runtime, prefix: string, isPrevious: boolean): Promise<string> {
  const { id, sandboxId, config } = await findContainer(runtime, prefix)
  if (!isPrevious) return id
  const { name, attempt } = config.metadata
  const previous = (await containersOf(runtime)).find(
    (one) =>
      one.sandboxId === sandboxId && one.config.metadata.name === name && one.config.metadata.attempt === attempt - 1,
  )
  if (!previous) throw new ClientError(`previous terminated container ${name} not found`)
  return previous.id
}

/** `exec -it ID COMMAND…`. */
export async function exec(runtime: Runtime, { args, flags }: ParsedLine): Promise<number> {
  const [id = '', ...command] = args
  if (id === '' || command.length === 0) throw new ClientError('exec needs an ID and a command')
  const { id: containerId } = await findContainer(runtime, id)
  const options = { stdin: flags.bool('interactive'), tty: flags.bool('tty') }
  return stream(runtime, { type: 'Exec', containerId, command, ...options }, options).catch((error: Error) => {
    throw new ClientError(`execing command in container: ${error.message}`)
  })
}

export async function attach(runtime: Runtime, { args, flags }: ParsedLine): Promise<number> {
  const { id: containerId } = await findContainer(runtime, args[0] ?? '')
  const options = { stdin: flags.bool('stdin'), tty: flags.bool('tty') }
  return stream(runtime, { type: 'Attach', containerId, ...options }, options)
}
