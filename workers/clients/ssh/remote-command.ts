// What ssh and scp ask of another machine.
import { addressIn } from '../../os/net/hosts-file.ts'
import type { Ssh } from '../../protocols/ssh.ts'
import type { ClientStream, Host } from '../../simulation/host.ts'
import type { NetworkError } from '../../simulation/network-error.ts'

/** What ssh itself ends with when it could not do its part. */
export const failed = 255

export function fail({ stdio }: Host, text: string): number {
  stdio.stderr(text)
  return failed
}

type Wish = { readonly command: string | undefined } | { readonly path: string; readonly content: unknown }

/** `where` is `machine` or `user@machine`. `opened` gets the stream, to write to a command's input. Resolves with the exit code. */
export async function runRemote(
  host: Host,
  where: string,
  wish: Wish,
  opened: (stream: ClientStream<Ssh>) => void = () => {},
): Promise<number> {
  const [, user = 'root', name = ''] = /^(?:([^@]*)@)?(.*)$/.exec(where) ?? []
  const address = /^[\d.]+$/.test(name) ? name : addressIn(host.disk.readText('/etc/hosts') ?? '', name)
  if (!address) return fail(host, `ssh: Could not resolve hostname ${name}: Name or service not known\n`)
  const ended = host.signal()
  let code: number | undefined
  let isConnected = false
  const stream = host.network.open<Ssh>(
    'ssh',
    `${address}:22`,
    { user, ...wish },
    {
      onResponse({ refusal }) {
        isConnected = true
        if (refusal !== '') code = fail(host, `${user}@${name}: ${refusal}\n`)
      },
      onEvent(event) {
        if (event.type === 'exit') code = event.code
        else host.stdio[event.type](event.text)
      },
      onEnd(error) {
        code ??= fail(host, isConnected ? `Connection to ${name} closed by remote host.\n` : refusalText(name, error))
        ended.notify()
      },
    },
  )
  opened(stream)
  while (code === undefined) await ended.wait()
  return code
}

function refusalText(name: string, error: NetworkError | undefined): string {
  const reasons: Readonly<Record<string, string>> = { refused: 'Connection refused', unreachable: 'No route to host' }
  return `ssh: connect to host ${name} port 22: ${reasons[error?.code ?? ''] ?? 'Connection timed out'}\n`
}
