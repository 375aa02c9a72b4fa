// Opens the HTTP port of `wheelhouse serve` and of the SDK's listen().
import type { Socket } from 'node:net'
import type { Listener, ListenOptions } from '../../workers/sdk/api.ts'
import { bind } from '../bind.ts'
import { AccessPolicy } from './access-policy.ts'
import type { Gateway } from './gateway.ts'
import { httpBridge } from './http-bridge.ts'
import { kubeconfigFor } from './kubeconfig.ts'

const admin = { 'x-client-cert': 'kubernetes-admin;O=kubeadm:cluster-admins' }

export async function serveApi(gateway: Gateway, options: ListenOptions): Promise<Listener> {
  const policy = new AccessPolicy(options)
  const server = httpBridge(gateway, (authorization) => (authorization === undefined ? admin : undefined), policy)
  // closeAllConnections() leaves upgraded connections open.
  const sockets = new Set<Socket>()
  server.on('connection', (socket) => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket))
  })
  const { url, port } = await bind(server, options.port ?? 0, options.address ?? '127.0.0.1')
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve())
      for (const socket of sockets) socket.destroy()
    })
  return { url, port, kubeconfig: kubeconfigFor(url), close }
}
