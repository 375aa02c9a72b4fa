// The SSH server. Unlike the real one it checks no key: every account that has a login shell is admitted.
import type { Ssh } from '../../protocols/ssh.ts'
import type { Program, Server } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'

export const sshd: Program = async (host) => {
  // The service passes no arguments, so boot does not load the parser.
  if (host.args.length > 0) {
    const code = await (await host.load(() => import('./ssh-session.ts'))).checkOptions(host)
    if (code !== 0) return code
  }
  const serve: Server<Ssh> = async (exchange) => {
    // Input can arrive together with the request.
    const early: (string | undefined)[] = []
    exchange.onUpload(({ text }) => early.push(text))
    const { serveSession } = await host.load(() => import('./ssh-session.ts'))
    serveSession(host, exchange, early)
  }
  try {
    host.network.listen<Ssh>('ssh', 22, serve)
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error
    const reason = error.code === 'denied' ? 'Permission denied' : 'Address already in use'
    host.stdio.error(`Bind to port 22 on 0.0.0.0 failed: ${reason}.\nCannot bind any address.\n`)
    return 255
  }
  return host.signal().wait()
}
