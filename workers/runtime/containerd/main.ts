// containerd: the container runtime of a node. It serves the CRI on its socket, pulls images, gives pods their
// addresses and runs containers as processes of the machine. Containers live on when it is restarted.

import type { Cri } from '../../protocols/cri.ts'
import type { Program } from '../../simulation/host.ts'
import { CriService } from './cri/cri-service.ts'
import { logLine } from './log-line.ts'

export const containerd: Program = async (host) => {
  if (host.args.length > 0) {
    host.stdio.stderr(`containerd: '${host.args[0]}' is not supported in this simulation. Supported: --version.\n`)
    return 1
  }
  logLine(host, 'info', 'starting containerd')
  const service = new CriService(host)
  service.recover()
  host.network.listen<Cri>('cri', 'unix:/run/containerd/containerd.sock', (exchange) => service.handle(exchange))
  logLine(host, 'info', 'containerd successfully booted')
  return host.signal().wait()
}
