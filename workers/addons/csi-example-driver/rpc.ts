// Serves CSI calls and logs each one with its result.
import { klog } from '../../component-base/klog.ts'
import { ErrnoError } from '../../os/fs/errno.ts'
import type { Csi, CsiRequest, CsiResponse } from '../../protocols/csi.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'

export const driverName = 'disk.csi.example.com'

/** Where the sidecars in the controller pod reach the plugin. */
export const controllerSocket = `unix:/csi/${driverName}/controller.sock`

export class RpcError extends Error {
  constructor(code: string, description: string) {
    super(`rpc error: code = ${code} desc = ${description}`)
  }
}

export function serveCsi(
  host: Host,
  socket: string,
  handle: (request: CsiRequest) => CsiResponse | Promise<CsiResponse>,
): void {
  host.network.listen<Csi>('csi', socket, async (exchange) => {
    const { type, ...fields } = exchange.request
    let response: CsiResponse
    try {
      response = await handle(exchange.request)
    } catch (error) {
      if (!(error instanceof RpcError || error instanceof NetworkError || error instanceof ErrnoError)) throw error
      response = { error: (error instanceof RpcError ? error : new RpcError('Internal', error.message)).message }
    }
    klog(
      host,
      response.error ? 'E' : 'I',
      'server.go:1',
      `${type} ${JSON.stringify(fields)} -> ${JSON.stringify(response)}`,
    )
    exchange.respond(response)
  })
}
