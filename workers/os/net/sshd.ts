// The SSH server. Unlike the real one it checks no key: every account that has a login shell is admitted.
import type { Ssh } from '../../protocols/ssh.ts'
import type { Program } from '../../simulation/host.ts'

export const sshd: Program = async (host) => {
  host.network.listen<Ssh>('ssh', 22, async (exchange) => {
    // Input can arrive together with the request.
    const early: (string | undefined)[] = []
    exchange.onUpload(({ text }) => early.push(text))
    const { serveSession } = await host.load(() => import('./ssh-session.ts'))
    serveSession(host, exchange, early)
  })
  await host.signal().wait()
}
