// The machines' door for those who look after them: it runs a command in a shell, as root.
import type { Ssh } from '../../protocols/ssh.ts'
import type { Program } from '../../simulation/host.ts'

const home = '/root'
/** On machines of the control plane root is its administrator, as kubeadm advises it when it has set one up. */
const adminConfig = '/etc/kubernetes/admin.conf'

export const sshd: Program = async (host) => {
  host.network.listen<Ssh>('ssh', 22, (exchange) => {
    const { request } = exchange
    if (request.user !== 'root') {
      exchange.respond({ refusal: 'Permission denied (publickey).' })
      return exchange.end()
    }
    exchange.respond({ refusal: '' })
    const end = (code: number) => {
      exchange.push({ type: 'exit', code })
      exchange.end()
    }
    if ('path' in request) {
      host.disk.write(request.path.startsWith('/') ? request.path : `${home}/${request.path}`, request.content)
      return host.disk.whenSynced(() => end(0))
    }
    const shell = host.processes.start('bash', {
      args: request.command === undefined ? [] : ['-c', request.command],
      isTerminal: request.command === undefined,
      env: {
        HOME: home,
        USER: request.user,
        PWD: home,
        ...(host.disk.has(adminConfig) && { KUBECONFIG: adminConfig }),
      },
      stdout: (text) => exchange.push({ type: 'stdout', text }),
      stderr: (text) => exchange.push({ type: 'stderr', text }),
    })
    exchange.onUpload(({ text }) => shell.stdin(text))
    exchange.onClose(() => shell.terminate())
    shell.onExit(({ code }) => end(code))
  })
  await host.signal().wait()
}
