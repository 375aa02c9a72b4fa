// A daemon's socket file. The file system has no sockets, so an empty file carries the owner and mode.
import type { Host, Protocol, Server } from '../simulation/host.ts'

/** `beforeExit` runs on SIGTERM, before the socket is removed. */
export function serveSocket<P extends Protocol>(
  host: Host,
  {
    protocol,
    path,
    uid = 0,
    gid = 0,
  }: { readonly protocol: P['name']; readonly path: string; readonly uid?: number | undefined; readonly gid?: number },
  server: Server<P>,
  beforeExit: (exit: () => void) => void = (exit) => exit(),
): void {
  const { disk, fs } = host
  host.network.listen<P>(protocol, `unix:${path}`, server)
  disk.write(path, '')
  Object.assign(fs.tryLocate(path)?.inode ?? {}, { mode: 0o660, uid, gid })
  host.onTerminate(() =>
    beforeExit(() => {
      disk.remove(path)
      host.onSignal('TERM', undefined)
      host.processes.kill(host.pid, 'TERM')
    }),
  )
}

export function isSocketDenied({ fs }: Host, path: string): boolean {
  return fs.access(path) && !fs.access(path, 'w')
}
